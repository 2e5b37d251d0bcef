<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Illuminate\Console\OutputStyle;
use Illuminate\Console\View\Components\Factory;

/**
 * The output of queue:retry once it has retried a parent. That takes its failed children along, so it is no error if
 * the command does not find them any more.
 *
 * @internal
 */
final class VanishedJobs extends Factory
{
    /** @param list<string> $mistyped the ids that named no failed job before that retry either */
    public function __construct(OutputStyle $output, private readonly array $mistyped)
    {
        parent::__construct($output);
    }

    /**
     * @param string       $method
     * @param array<mixed> $parameters
     */
    public function __call(mixed $method, mixed $parameters): mixed
    {
        $error = $method === 'error' ? (string) $parameters[0] : '';
        $id = preg_match('/^Unable to find failed job with ID \[(.*)\]/', $error, $found) === 1 ? $found[1] : null;
        if ($id !== null && !in_array($id, $this->mistyped, true)) {
            $method = 'warn';
            $parameters = ["There is no failed job [$id]. If it was a child, its parent's retry has taken it along."];
        }

        return parent::__call($method, $parameters);
    }
}
