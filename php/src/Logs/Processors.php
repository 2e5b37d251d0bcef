<?php

declare(strict_types=1);

namespace Pogod\Logs;

/**
 * Finds the processors of Monolog's handlers, also within those that wrap others. They may remove secrets, so a line
 * passes them all on its way to a job's page.
 *
 * @internal
 */
final class Processors
{
    /**
     * @param iterable<mixed> $handlers
     *
     * @return list<callable> each once, in the order in which a record meets them
     */
    public static function of(iterable $handlers): array
    {
        $all = [];
        foreach (Handlers::within($handlers) as $handler) {
            foreach (Handlers::listIn($handler, 'processors') as $one) {
                if (is_callable($one) && !in_array($one, $all, true)) {
                    $all[] = $one;
                }
            }
        }

        return $all;
    }
}
