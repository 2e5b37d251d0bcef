<?php

declare(strict_types=1);

namespace Pogod\Symfony\Move;

use Closure;
use InvalidArgumentException;
use Pogod\Check\Application;
use Pogod\Client;
use Pogod\Move\MoveCommand as SharedCommand;
use Pogod\Move\MovePlan;
use Pogod\Symfony\Check\SymfonyApplication;
use Psr\Container\ContainerInterface;
use Symfony\Component\Console\Attribute\AsCommand;

/** @internal */
#[AsCommand('pogod:move', 'Moves the waiting messages of a Doctrine transport into pogod, or out of it')]
final class MoveCommand extends SharedCommand
{
    /** @param Closure(): SymfonyApplication $checked */
    public function __construct(
        private readonly Client $client,
        private readonly ?ContainerInterface $transports,
        private readonly Closure $checked,
    ) {
        parent::__construct();
    }

    protected function plan(string $from, string $to): MovePlan
    {
        return new TransportPlan($this->client->node(), $this->transport($from), $this->transport($to));
    }

    protected function checked(string $from): Application
    {
        return ($this->checked)()->comingFrom([$from]);
    }

    private function transport(string $name): object
    {
        return $this->transports?->has($name)
            ? $this->transports->get($name)
            : throw new InvalidArgumentException("framework.messenger.transports has no transport \"$name\".");
    }
}
