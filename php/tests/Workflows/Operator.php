<?php

declare(strict_types=1);

namespace Pogod\Tests\Workflows;

use Closure;
use Pogod\Client;
use Pogod\Tests\Directory;
use Pogod\Tests\Server;
use Random\Randomizer;

/** Does what people do with jobs, by the commands of pogod and of the framework. It notes what may excuse a job. */
final class Operator
{
    private const WEIGHTS = [
        'signal' => 5, 'retry' => 6, 'retryChildren' => 2, 'retryAll' => 1, 'restart' => 1, 'restartFamily' => 2,
        'forget' => 3, 'flush' => 1, 'purge' => 1, 'cancel' => 2, 'pause' => 1, 'resume' => 4, 'deploy' => 4,
        'dispatchTwin' => 1, 'readHandles' => 1,
    ];
    private const KILLS = ['killWorker' => 4, 'killNode' => 1];

    private readonly Client $client;

    public function __construct(
        private readonly Directory $project,
        private readonly Server $server,
        private readonly Framework $framework,
        private readonly Lookout $lookout,
        private readonly Randomizer $random,
        private readonly bool $kills,
    ) {
        $this->client = new Client();
    }

    public function act(): void
    {
        $lots = [];
        foreach (self::WEIGHTS + ($this->kills ? self::KILLS : []) as $action => $weight) {
            array_push($lots, ...array_fill(0, $weight, $action));
        }

        $this->{$this->oneOf($lots)}();
    }

    public function writeDeployment(): void
    {
        $deployment = ['tries' => $this->oneOf([-1, 0, 1, 2]), 'without' => $this->oneOf(['', '', 'a', 'b'])];
        $this->project->write('played/next', json_encode($deployment));
        rename("{$this->project->dir}/played/next", "{$this->project->dir}/played/deployment");
    }

    public function resume(): void
    {
        array_map($this->client->resume(...), Plans::QUEUES);
    }

    public function retryAll(): void
    {
        $this->lookout->jobs('failed');
        $this->oneOf([true, false]) ? $this->framework->retry(null) : $this->pogod('retry --all --all-queues');
    }

    public function signalAll(): void
    {
        $this->freeJobsOfDeadWorkers();
        array_map($this->wake(...), $this->waiting());
    }

    private function signal(): void
    {
        array_map($this->wake(...), array_slice($this->random->shuffleArray($this->waiting()), 0, 4));
    }

    private function retry(): void
    {
        $this->onOne(['failed'], function (object $job): void {
            $this->oneOf([true, false]) ? $this->framework->retry([$job]) : $this->pogod("retry $job->queue $job->id");
        });
    }

    private function retryChildren(): void
    {
        $children = array_filter($this->lookout->jobs('failed'), fn (object $job): bool => isset($job->parent));
        if ($children) {
            $this->framework->retry(array_values($children));
        }
    }

    private function restart(): void
    {
        $this->onOne(['failed'], fn (object $job) => $this->noting('restart', [$job->path], function () use ($job) {
            $this->retryFromStart([$job]);
        }));
    }

    /** No job runs meanwhile, so each one that is pushed later belongs to the new start. */
    private function restartFamily(): void
    {
        array_map($this->client->pause(...), Plans::QUEUES);
        $this->project->await('no job runs', function (): bool {
            $this->freeJobsOfDeadWorkers();

            return $this->lookout->jobs('reserved') === [];
        });

        $failed = $this->lookout->jobs('failed');
        $parent = $this->oneOf(array_column(array_column($failed, 'parent'), 'id') ?: [null]);
        $family = array_filter($failed, fn (object $job): bool => in_array($parent, [$job->id, $job->parent->id ?? 0]));
        if ($parent !== null) {
            $paths = array_column($family, 'path');
            $this->noting('restart at rest', $paths, fn () => $this->retryFromStart(array_values($family)));
        }
        $this->resume();
    }

    private function forget(): void
    {
        $this->onOne(['failed'], fn (object $job) => $this->noting('remove', [$job->path], function () use ($job) {
            $this->oneOf([true, false]) ? $this->framework->forget($job) : $this->pogod("delete $job->queue $job->id");
        }));
    }

    private function flush(): void
    {
        $this->lookout->jobs('failed');
        $this->noting('remove many', [], fn () => $this->framework->flush(onlyOld: $this->oneOf([true, false])));
    }

    private function purge(): void
    {
        $this->lookout->jobs('failed');
        $this->noting('remove many', [], fn () => $this->pogod("purge {$this->oneOf(Plans::QUEUES)} --yes"));
    }

    private function cancel(): void
    {
        $this->onOne($this->oneOf([['reserved'], ['ready', 'delayed']]), function (object $job): void {
            $this->noting('cancel', [$job->path], fn () => $this->pogod("delete $job->queue $job->id"));
        });
    }

    private function pause(): void
    {
        $this->pogod("pause {$this->oneOf(Plans::QUEUES)}");
    }

    private function deploy(): void
    {
        $this->writeDeployment();
        if ($this->oneOf([true, false, false, false, false, false])) {
            $this->framework->restartWorkers();
        }
    }

    /** If the unique job still waits afterwards, it has had its lock all the time. */
    private function dispatchTwin(): void
    {
        $isUnique = fn (object $job): bool => $job->id === $job->original_id && !isset($job->parent)
            && $this->lookout->plans->all[$job->path]['unique'] !== null;
        $job = $this->oneOf(array_filter($this->lookout->jobs('delayed'), $isUnique) ?: [null]);
        if ($job === null) {
            return;
        }

        // A child whose parent is gone may be in any queue, and a unique key counts only there.
        $twin = ['queue' => $job->queue] + Plans::probe("twin:{$this->lookout->mark()}", unique: $job->path);
        $this->framework->dispatch([$twin]);
        if (in_array($job->id, array_column($this->lookout->jobs('ready', 'delayed'), 'id'))) {
            $of = "$job->id ($job->path in $job->queue)";
            $this->lookout->note(['what' => 'is a duplicate', 'path' => $twin['path'], 'id' => $of]);
        }
    }

    private function readHandles(): void
    {
        $paths = array_column($this->lookout->jobs('ready', 'reserved'), 'path');
        array_map($this->lookout->readHandle(...), array_slice($paths, 0, 10));
    }

    private function killWorker(): void
    {
        $pid = array_reverse(array_column($this->lookout->notes(), 'pid'))[0] ?? null;
        if ($pid !== null && @readlink("/proc/$pid/cwd") === realpath($this->project->dir)) {
            posix_kill($pid, 9);
        }
    }

    private function killNode(): void
    {
        $this->server->kill();
        $this->server->start()->connect();
    }

    private function freeJobsOfDeadWorkers(): void
    {
        foreach (Plans::QUEUES as $queue) {
            foreach (json_decode($this->client->list($queue, 'reserved'))->jobs ?? [] as $job) {
                if (preg_match('~^remote/(.*?:(\d+).*)~', $job->worker, $found) && !posix_kill((int) $found[2], 0)) {
                    $this->pogod("free $queue $job->id --yes --worker " . escapeshellarg($found[1]));
                }
            }
        }
    }

    /** @return list<object> */
    private function waiting(): array
    {
        $waits = fn (object $job): bool => ($job->awaits->kind ?? '') === 'signal';

        return array_values(array_filter($this->lookout->jobs('ready', 'delayed', 'failed'), $waits));
    }

    private function wake(object $job): void
    {
        $this->client->signal($job->queue, $job->id, $job->awaits->name, (string) hrtime(true));
    }

    /** @param list<object> $jobs */
    private function retryFromStart(array $jobs): void
    {
        foreach ($this->framework->retryFromStart($jobs) ? [] : $jobs as $job) {
            $this->pogod("retry $job->queue $job->id --from-start");
        }
    }

    /** @param list<string> $states */
    private function onOne(array $states, Closure $act): void
    {
        $jobs = $this->lookout->jobs(...$states);
        if ($jobs !== []) {
            $act($this->oneOf($jobs));
        }
    }

    /** @param list<string> $paths */
    private function noting(string $what, array $paths, Closure $act): void
    {
        $from = $this->lookout->mark();
        $act();
        $this->lookout->note(compact('what', 'paths', 'from'));
    }

    /** The job may be gone by now, for which the command exits with 1. */
    private function pogod(string $command): void
    {
        $this->server->run("pogod queue $command || [ \$? = 1 ]");
    }

    private function oneOf(array $choices): mixed
    {
        return $choices[$this->random->pickArrayKeys($choices, 1)[0]];
    }
}
