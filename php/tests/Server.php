<?php

declare(strict_types=1);

namespace Pogod\Tests;

use Pogod\Client;
use Symfony\Component\Process\Process;

/** A pogod node of a project. It has the usual ports at a loopback address of its own. */
final class Server
{
    public readonly string $host;
    public Process $process;
    public readonly array $env;

    public function __construct(
        private readonly Directory $project,
        private readonly string $data = '.pogod',
        int $firstPort = 8080,
    ) {
        $this->host = self::newHost();
        $this->env = [
            'POGOD_SOCKET' => false,
            'POGOD_DATA_DIR' => $data,
            'POGOD_WEB_PROCESSES' => 1,
            'POGOD_WEB_LISTEN' => "$this->host:$firstPort",
            'POGOD_WEBSOCKET_LISTEN' => "$this->host:" . ($firstPort + 1),
            'POGOD_WEBSOCKET_PING' => '10m', // WebSocket answers none
            'POGOD_ADMIN_LISTEN' => "$this->host:" . ($firstPort + 2),
            'POGOD_CLUSTER_LISTEN' => "$this->host:" . ($firstPort + 3),
        ];
    }

    /** A loopback address whose ports are free. */
    public static function newHost(): string
    {
        return '127.' . random_int(1, 254) . '.' . random_int(1, 254) . '.' . random_int(1, 254);
    }

    public function start(string $command = 'pogod serve'): self
    {
        $this->startWithoutWaiting($command);
        $url = "http://{$this->env['POGOD_ADMIN_LISTEN']}/readyz";
        $this->project->await('the node is ready', fn () => @file_get_contents($url));

        return $this;
    }

    public function startWithoutWaiting(string $command = 'pogod serve'): self
    {
        $this->process = $this->project->start("env $command", $this->env);

        return $this;
    }

    /** Makes it the node of this process, as soon as the one before has ended. */
    public function connect(): self
    {
        $this->project->run("ln -sf \"\$PWD/$this->data/pogod.sock\" \"\$POGOD_SOCKET\"");
        $this->project->await('the node answers', fn () => json_decode((new Client())->status())->ready);

        return $this;
    }

    public function run(string $command): string
    {
        return $this->project->run($command, $this->env);
    }

    public function members(): array
    {
        return json_decode($this->run('pogod cluster members --json'), true)['members'];
    }

    /** Waits until a supervisor has told the node that one of its processes must get no further job. */
    public function awaitStoppingProcess(): void
    {
        $ask = "curl -sS --unix-socket $this->data/pogod-admin.sock http://localhost/api/v1/supervisors";

        $this->project->await('a process is stopping', fn () => str_contains($this->run($ask), '"stopping":true'));
    }

    /** Calls $work while the node's process is stopped. It may answer for a moment longer. */
    public function whileFrozen(callable $work): void
    {
        $this->process->signal(SIGSTOP);
        try {
            $work();
        } finally {
            $this->process->signal(SIGCONT);
        }
    }

    public function kill(): void
    {
        $this->process->signal(9);
        $this->project->await('the node has ended', fn () => !$this->process->isRunning());
    }
}
