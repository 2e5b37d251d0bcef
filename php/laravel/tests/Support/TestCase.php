<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests\Support;

use Illuminate\Support\Facades\Queue;
use Pogod\Laravel\Node;
use Pogod\Tests\Server;
use Throwable;

abstract class TestCase extends \PHPUnit\Framework\TestCase
{
    /** The changes to pogod.toml that give notices a queue of their own, as the installer of 0.7 did. */
    protected const FAILED_TO = [
        '["default"]' => '["failures", "default"]',
        'auto_create' => "failed_to = 'failures'\nauto_create",
    ];

    protected Project $project;
    protected Server $server;

    protected function tearDown(): void
    {
        ($this->project ?? null)?->close();
    }

    /** Starts a node for a project, and boots the application in this process too. By default it only does jobs. */
    protected function serve(int $workers, array $tomlChanges = [], ?Project $project = null): void
    {
        $this->project = $project ?? Project::installed()->onlyForJobs();
        foreach (['processes = 4' => "processes = $workers"] + $tomlChanges as $old => $new) {
            $this->project->replace('pogod.toml', $old, $new);
        }

        $this->server = Workers::serve($this->project);
        $this->project->boot();
    }

    protected function artisan(string $command): string
    {
        return $this->server->run(Workers::php() . " artisan $command");
    }

    protected function runSchedule(): void
    {
        $id = trim($this->server->run('pogod cron run laravel'));
        $history = fn () => $this->server->run('pogod cron history laravel');

        $this->project->await('the run has gone well', fn () => preg_match("/$id .* ok /", $history()));
    }

    protected function awaitEmptyQueues(): void
    {
        $this->project->await('all jobs have ended', fn () => Queue::totalSize() === 0);
    }

    /** @return list<array> as pogo_queue_list has them */
    protected function jobs(string $state, string $queue = 'default'): array
    {
        return iterator_to_array(Node::jobs($queue, $state), false);
    }

    protected function thrownBy(callable $action): Throwable
    {
        try {
            $action();
        } catch (Throwable $e) {
            return $e;
        }

        $this->fail('Nothing was thrown.');
    }
}
