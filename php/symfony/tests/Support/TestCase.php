<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests\Support;

use Pogod\Tests\Server;

abstract class TestCase extends \PHPUnit\Framework\TestCase
{
    protected Project $project;
    protected Server $server;

    protected function tearDown(): void
    {
        ($this->project ?? null)?->close();
    }

    /** Starts a node for the project, which is new unless the test has made one. This process is connected to it. */
    protected function serve(int $workers = 1, array $tomlChanges = []): void
    {
        $this->project ??= Project::installed();
        foreach (['processes = 1' => "processes = $workers"] + $tomlChanges as $old => $new) {
            $this->project->replace('pogod.toml', $old, $new);
        }

        $this->server = new Server($this->project);
        $remote = RemoteWorkers::prepare($this->project, [$this->server]);
        $this->server->start()->connect();
        $remote->start();
    }

    /** @return list<Server> three voters, which share the project's directory */
    protected function serveCluster(): array
    {
        $this->project ??= Project::installed();
        $nodes = array_map(fn (string $data) => new Server($this->project, $data), ['.pogod', '.second', '.third']);
        $remote = RemoteWorkers::prepare($this->project, $nodes);

        $first = $this->server = $nodes[0];
        $first->run('pogod cluster init');
        $first->start()->connect();
        foreach (array_slice($nodes, 1) as $node) {
            $node->run("pogod cluster join $first->host:8083 " . $first->run('pogod cluster token'));
            $node->start();
        }
        $this->project->await('three vote', fn () => array_sum(array_column($first->members(), 'voter')) === 3);
        $remote->start();

        return $nodes;
    }

    protected function sendTo(string $transport, string ...$messages): void
    {
        $this->project->evaluate('foreach ([new App\\' . implode(', new App\\', $messages) . "] as \$message) {
            \$bus->dispatch(\$message, [new Symfony\Component\Messenger\Stamp\TransportNamesStamp('$transport')]);
        }");
    }

    protected function console(string $command): string
    {
        return $this->server->run("console $command 2>&1");
    }

    /** @return list<array> as pogo_queue_list has them */
    protected function jobs(string $state, string $queue = 'default'): array
    {
        return json_decode(pogo_queue_list($queue, $state, 1000), true)['jobs'] ?? [];
    }

    /** @return list<array> the jobs of the state, once there are so many */
    protected function awaitJobs(int $count, string $state, string $queue = 'default'): array
    {
        $this->project->await("$queue has $count $state jobs", fn () => count($this->jobs($state, $queue)) === $count);

        return $this->jobs($state, $queue);
    }
}
