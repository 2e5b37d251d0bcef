<?php

declare(strict_types=1);

namespace Pogod\Tests;

final class Restore
{
    /** Takes a backup, calls $work, loses the node's disk, and starts the node from that backup. */
    public static function losing(Server $server, callable $work): void
    {
        $server->run('pogod backup night.backup');
        $work();
        $server->kill();

        $server->run("rm -r {$server->env['POGOD_DATA_DIR']} && pogod restore night.backup --config pogod.toml");
        $server->start()->connect()->run('pogod queue resume --all');
    }
}
