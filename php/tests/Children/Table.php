<?php

declare(strict_types=1);

namespace Pogod\Tests\Children;

use Closure;
use Fiber;
use PHPUnit\Framework\Assert;
use Pogod\Client;
use Pogod\Tests\Directory;
use Pogod\Tests\Server;

/**
 * Crosses the ends of a child with those of its parent. The cells run side by side.
 *
 * The project needs one job that requires its Family.php and calls Family::handle(), workers for the queue `default`
 * alone, and a node that creates other queues at their first push.
 */
final class Table
{
    private const CHILD_ENDS = [
        'done', 'failed', 'retried by the framework', 'retried by hand',
        'expired', 'deleted', 'queue cleared', 'queue removed',
    ];
    private const PARENT_ENDS = ['waits', 'timed out', 'cancelled', 'retried', 'restored'];

    public readonly Server $server;
    public readonly Client $client;
    public bool $isRestored = false;

    /** @var array<string, list<object>> what the node has listed in this round */
    private array $listed = [];

    /** @param Closure(string): mixed $dispatch pushes the job of that name to `default` */
    public function __construct(public readonly Directory $project, public readonly Closure $dispatch)
    {
        $project->write('Family.php', file_get_contents(__DIR__ . '/Family.php'));
    }

    /** @param Server $server it runs, is connected, and has its data in .pogod */
    public function judge(Server $server): void
    {
        $this->server = $server;
        $this->client = new Client();
        $cells = [];
        foreach (self::PARENT_ENDS as $parentEnd) {
            foreach (self::CHILD_ENDS as $childEnd) {
                $cells[] = new Cell($this, $childEnd, $parentEnd);
            }
        }

        $fibers = array_map(fn (Cell $cell): Fiber => new Fiber($cell->play(...)), $cells);
        $this->advance($fibers);
        $this->restore();
        $this->advance($fibers);

        $isIdle = fn (): bool => $this->count('pending', 'delayed', 'reserved') === $this->countNoticesWithoutWorker();
        $this->project->await('no job is left', $isIdle);
        Assert::assertSame(
            array_merge(...array_map(fn (Cell $cell): array => $cell->expected(), $cells)),
            array_merge(...array_map(fn (Cell $cell): array => $cell->seen(), $cells)),
        );
    }

    /** @return list<object> */
    public function jobs(string $queue, string $state): array
    {
        return $this->listed["$queue $state"] ??= json_decode($this->client->list($queue, $state, 1000))->jobs ?? [];
    }

    /** @param list<Fiber> $fibers they run until each has ended, or needs the restore */
    private function advance(array $fibers): void
    {
        $goOn = fn (Fiber $cell): ?string => $cell->isStarted() ? $cell->resume() : $cell->start();
        for ($deadline = time() + 120; time() < $deadline; usleep(50_000)) {
            $this->listed = [];
            $fibers = array_filter($fibers, fn (Fiber $cell): bool => !$cell->isTerminated());
            $awaited = array_map($goOn, $fibers);
            if (!array_filter($awaited)) {
                return;
            }
        }

        Assert::fail("Waited in vain:\n" . implode("\n", array_filter($awaited)));
    }

    private function restore(): void
    {
        $this->project->await('no job runs', fn (): bool => $this->count('reserved') === 0);
        $this->server->run('pogod backup table.backup');
        $this->server->kill();
        $this->server->run('mv .pogod .pogod-lost && pogod restore --paused=false table.backup');
        $this->server->start()->connect();
        $this->isRestored = true;
    }

    /** In Laravel, a child that expires leaves a notice in its queue. */
    private function countNoticesWithoutWorker(): int
    {
        $this->listed = [];
        $queues = array_diff(array_column(json_decode($this->client->status())->queues, 'queue'), ['default']);
        $jobs = array_merge(...array_map(fn (string $queue): array => $this->jobs($queue, 'ready'), $queues));

        return count(array_filter($jobs, fn (object $job): bool => isset(json_decode($job->payload)->failed_at)));
    }

    private function count(string ...$gauges): int
    {
        $queues = array_column(json_decode($this->client->status())->queues, null, 'queue');
        unset($queues['failed']); // the copies in Symfony's failure transport

        return array_sum(array_map(fn (string $gauge): int => array_sum(array_column($queues, $gauge)), $gauges));
    }
}
