<?php

declare(strict_types=1);

// What the worker scripts beside this file have in common. An order's work after the answer ends only when another
// request has paid for it.

function note(string $line): void
{
    file_put_contents(getenv('E2E_RECORD') . '/life', "$line\n", FILE_APPEND);
}

function answer(string $path, string $id): string
{
    if ($path === '/pay') {
        touch(getenv('E2E_RECORD') . "/paid-$id");
    }
    return (string) getmypid();
}

function terminate(string $path, string $id): void
{
    while ($path === '/order' && !file_exists(getenv('E2E_RECORD') . "/paid-$id")) {
        usleep(1000);
    }
    if ($path === '/stuck') {
        $pair = stream_socket_pair(STREAM_PF_UNIX, STREAM_SOCK_STREAM, 0);
        fread($pair[0], 1);
    }
    usleep(2000);
    note("terminated $path?id=$id");
}

function started(): void
{
    note('started ' . getmypid());
    register_shutdown_function(fn () => note('shutdown ' . getmypid()));
    register_shutdown_function(fn () => note('last-error ' . (error_get_last()['type'] ?? 'none')));
}
