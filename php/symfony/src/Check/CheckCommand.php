<?php

declare(strict_types=1);

namespace Pogod\Symfony\Check;

use Pogod\Check\Application;
use Pogod\Check\CheckCommand as SharedCommand;
use Symfony\Component\Console\Attribute\AsCommand;

/** @internal */
#[AsCommand('pogod:check', 'Checks on a server that messages reach pogod, and are handled as they were before')]
final class CheckCommand extends SharedCommand
{
    public function __construct(private readonly SymfonyApplication $checked)
    {
        parent::__construct();
    }

    protected function checked(array $former): Application
    {
        return $this->checked->comingFrom($former);
    }
}
