<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Illuminate\Console\View\Components\Factory;

/**
 * The output of queue:retry once it has retried a parent. That takes its failed children along, so it is no error if
 * the command does not find them any more.
 *
 * @internal
 */
final class VanishedJobs extends Factory
{
    public function error(string $message): void
    {
        $this->warn("$message If it is a child, the retry of its parent has taken it along.");
    }
}
