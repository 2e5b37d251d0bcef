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
    public function error(string $message, mixed ...$rest): void
    {
        if (preg_match('/^Unable to find failed job with ID (\[.*\])/', $message, $id) === 1) {
            $this->warn("There is no failed job $id[1]. If it was a child, its parent's retry has taken it along.");
        } else {
            $this->__call('error', [$message, ...$rest]);
        }
    }
}
