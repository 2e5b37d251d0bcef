<?php

declare(strict_types=1);

namespace App;

use Doctrine\Persistence\Proxy;
use Symfony\Bridge\Doctrine\ManagerRegistry;
use Symfony\Component\DependencyInjection\Attribute\Exclude;
use Symfony\Component\DependencyInjection\Container;

/** Stands for DoctrineBundle's service "doctrine". */
#[Exclude]
final class Registry extends ManagerRegistry
{
    public function __construct(Container $container, array $connections)
    {
        $this->container = $container;
        $managers = ['default' => 'doctrine.orm.default_entity_manager'];

        parent::__construct('ORM', $connections, $managers, 'default', 'default', Proxy::class);
    }
}
