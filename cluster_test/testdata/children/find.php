<?php

// Starts PHP in each way in which scripts find it, and reports the ways that fail.
declare(strict_types=1);

/**
 * @param list<string> $command
 * @param array<string, string>|null $env
 */
function started(array $command, ?array $env = null): string
{
    $child = proc_open($command, [['pipe', 'r'], ['pipe', 'w'], ['redirect', 1]], $pipes, '/', $env);
    fwrite($pipes[0], 'input');
    fclose($pipes[0]);

    return stream_get_contents($pipes[1]) . ' exit ' . proc_close($child);
}

function faults(): string
{
    $push = 'echo json_decode(pogo_queue_push("default", "x"))->code, fgets(STDIN), $argv[1]; exit(7);';
    $args = ['-r', $push, '--', ' a "b"'];
    $via = static fn (string $php): array
        => ['-r', "exit(proc_close(proc_open([$php, ...array_slice(\$argv, 1)], [], \$p)));", '--', ...$args];

    $ways = [
        'constant' => started([PHP_BINARY, ...$args]),
        'variable' => started([getenv('PHP_BINARY'), ...$args]),
        'name' => started(['php', ...$args]),
        'shell' => started(['/bin/sh', '-c', 'php "$@"', 'sh', ...$args]),
        'name, then constant' => started(['php', ...$via('PHP_BINARY')]),
        'constant, then name' => started([PHP_BINARY, ...$via('"php"')]),
        'only PATH' => started(['php', ...$args], ['PATH' => getenv('PATH')]),
        'no environment' => started(['/usr/bin/env', '-i', PHP_BINARY, ...$args]),
    ];

    return json_encode(array_diff($ways, ['1input a "b" exit 7']));
}
