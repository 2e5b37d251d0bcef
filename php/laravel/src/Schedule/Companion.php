<?php

declare(strict_types=1);

namespace Pogod\Laravel\Schedule;

use Pogod\Laravel\Node;

/**
 * A line of the shell that goes on beside a task, and learns of its end from the lock of a file.
 *
 * @internal
 */
final class Companion
{
    /**
     * Start it before the lock is taken, or it inherits the lock and waits for itself.
     *
     * @param string                $script    gets the file as descriptor 3 and as $1, and must go into the background
     * @param list<string>          $arguments from $2 on
     * @param array<string, string> $env       beside that of this process
     *
     * @return bool false if none was started
     */
    public static function start(string $script, string $path, array $arguments = [], array $env = []): bool
    {
        // Only a node is sure to reap an orphan. In a container, each could stay as a zombie.
        if (Node::isRemote() || !function_exists('proc_open')) {
            return false;
        }

        $nowhere = ['file', '/dev/null', 'r+'];
        $shell = proc_open(
            ['/bin/sh', '-c', $script, 'sh', $path, ...$arguments],
            [$nowhere, $nowhere, $nowhere, fopen($path, 're')],
            $pipes,
            base_path(),
            $env + getenv(),
        );

        return $shell !== false && proc_close($shell) === 0;
    }
}
