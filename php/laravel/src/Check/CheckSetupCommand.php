<?php

declare(strict_types=1);

namespace Pogod\Laravel\Check;

use InvalidArgumentException;
use Pogod\Check\Application;
use Pogod\Check\CheckCommand;
use Symfony\Component\Console\Attribute\AsCommand;

/** @internal */
#[AsCommand('pogod:check', 'Check on a server that jobs reach pogod, and run as they did before')]
final class CheckSetupCommand extends CheckCommand
{
    protected function checked(array $former): Application
    {
        foreach (array_diff($former, array_keys(config('queue.connections'))) as $unknown) {
            throw new InvalidArgumentException("config/queue.php has no connection [$unknown].");
        }

        return new LaravelApplication(new FormerConnections($former));
    }
}
