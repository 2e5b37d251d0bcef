<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Ledger;
use App\Probe;
use App\Step;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\Attributes\Group;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Laravel\Tests\Support\Workers;
use Symfony\Component\Process\Process;

/** An idle queue:work waits at the node. Its sleep is so long that only a job or a signal can end it. */
#[Group(Workers::ANY)]
final class IdleWorkerTest extends TestCase
{
    protected function setUp(): void
    {
        $this->serve(0);
    }

    public function testJobOfAnyQueueWakesItButDoesNotBeginAfterARestart(): void
    {
        Queue::connection()->pause('default');
        $worker = $this->startIdle('--sleep=3600 --queue=default,high,tenant-*', 'high');
        dispatch(new Step('paused'));

        foreach (['tenant-a', 'high'] as $done => $queue) {
            Queue::pushOn($queue, new Step($queue));
            $this->awaitRound(after: $done + 2);
        }
        $this->assertSame([[], ['succeed'], ['succeed']], array_map(Ledger::of(...), ['paused', 'tenant-a', 'high']));
        $this->assertLessThan(10, count(Ledger::of('looping')));

        $this->artisan('queue:restart');
        Queue::connection()->resume('default');
        $this->project->await('the worker has ended', fn () => !$worker->isRunning());
        $this->assertSame([0, [0]], [$worker->getExitCode(), array_column($this->jobs('ready'), 'attempts')]);
    }

    public function testJobThatWakesItInMaintenanceModeStaysInItsQueue(): void
    {
        $worker = $this->startIdle('--sleep=3600');
        $this->artisan('down');
        dispatch(new Step('job'));
        usleep(200_000); // it would have begun

        $worker->signal(SIGTERM);
        $this->project->await('the worker has ended', fn () => !$worker->isRunning());
        $this->assertSame([[], [0]], [Ledger::of('job'), array_column($this->jobs('ready'), 'attempts')]);
    }

    public function testWaitOfBlockForOutlastsTheTimeoutAndEndsAtASignal(): void
    {
        $this->project->replace('config/queue.php', "'sync' => [", "'pogod' => ['block_for' => 20], 'sync' => [");
        $worker = $this->startIdle('--sleep=0 --timeout=1');
        usleep(1_500_000); // Laravel's alarm would have come

        $this->assertSame(0, $worker->stop(15));
        $this->assertLessThan(4, count(Ledger::of('looping')));
    }

    private function startIdle(string $options, string $queue = 'default'): Process
    {
        Queue::pushOn($queue, new Probe('listen', timeout: 600));
        $worker = $this->project->start('env ' . Workers::php() . " artisan queue:work $options", $this->server->env);
        $this->awaitRound(after: 1);

        return $worker;
    }

    /** Returns when the worker has done so many jobs, and has found no other. */
    private function awaitRound(int $after): void
    {
        $rounds = fn (): int => preg_match_all('/JobProcessed .*?JobPopping/', implode(' ', Ledger::of('events')));
        $this->project->await('the worker looks for a job', fn () => $rounds() === $after);
        usleep(100_000);
    }
}
