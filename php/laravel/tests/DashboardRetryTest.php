<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Ledger;
use App\Note;
use App\Step;
use App\UniqueStep;
use App\Urgent;
use Illuminate\Queue\WorkerOptions;
use Illuminate\Support\Carbon;
use Illuminate\Support\Facades\Artisan;
use Illuminate\Support\Facades\Bus;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\Attributes\Group;
use Pogod\Laravel\Tests\Support\DashboardTestCase;
use Pogod\Laravel\Tests\Support\Workers;
use RuntimeException;
use Symfony\Component\Process\Process;

/** The dashboard's retry goes to the node, past queue:retry. */
#[Group(Workers::ANY)]
final class DashboardRetryTest extends DashboardTestCase
{
    public function testRetryEndsAsWithArtisan(): void
    {
        $this->serveSite();
        $ada = $this->visitor();
        $ways = [
            'artisan' => fn () => Artisan::call('queue:retry', ['id' => ['all']]),
            'dashboard' => function () use ($ada): void {
                foreach ($this->jobs('failed') as $job) {
                    $this->assertSame(200, $ada->change('POST', "queues/default/failed/{$job['id']}/retry"));
                }
            },
        ];

        foreach ($ways as $way => $retry) {
            Carbon::setTestNow(now()->subDay());
            dispatch(new Urgent("$way: deadline", 'throw succeed'));
            Carbon::setTestNow();
            dispatch(new Step("$way: tries", 'throw', tries: 2));
            dispatch(new Step("$way: exceptions", 'throw', tries: 9, maxExceptions: 2));
            dispatch(new UniqueStep("$way: unique", 'throw'));
            $batch = Bus::batch([new Step("$way: batch", 'succeed throw')])->allowFailures()
                ->then(new Note("$way: batch", 'then'))->dispatch();
            Queue::pushRaw($this->spent(new Step("$way: spent", 'succeed throw', tries: 2)));
            $this->failBatchAndWork();

            $retry();
            $this->work();
            dispatch(new UniqueStep("$way: unique")); // its lock is free
            $this->work();

            $failures = ['throw', 'throw', 'RuntimeException'];
            $expected = [
                'deadline' => ['MaxAttemptsExceededException', 'throw', 'succeed'],
                'tries' => [...$failures, ...$failures],
                'exceptions' => [...$failures, ...$failures],
                'unique' => ['throw', 'RuntimeException', 'throw', 'RuntimeException', 'succeed'],
                'batch' => ['RuntimeException', 'succeed', 'then'],
                'spent' => ['throw', 'RuntimeException', 'succeed'],
            ];
            foreach ($expected as $name => $lines) {
                $this->assertSame($lines, Ledger::of("$way: $name"), "$way: $name");
            }
            $batch = $batch->fresh();
            $this->assertSame([0, [], true], [$batch->pendingJobs, $batch->failedJobIds, $batch->finished()]);

            $this->assertSame(3, app('queue.failer')->count());
            $ada->change('DELETE', "queues/default/failed/{$this->jobs('failed')[0]['id']}");
            $this->assertSame(2, app('queue.failer')->count());
            app('queue.failer')->flush();
        }
    }

    public function testNewDeadlineCountsFromTheRetryAndStays(): void
    {
        $this->serveSite();
        dispatch(new Urgent('job'));
        $id = json_decode(Workers::client()->retryFailed('default', $this->failNext()))->id;
        $deadline = intdiv((int) $id, 1000) + 3600;

        $this->assertSame($deadline, tap(Queue::pop())->release()->retryUntil());
        Queue::pop()->postpone(0);
        $this->assertSame($deadline, Queue::pop()->retryUntil());
        $this->assertFalse(Carbon::hasTestNow());
    }

    public function testRetryRemovesTheRecordOfAnotherProvider(): void
    {
        $this->serveSite();
        config(['queue.default' => 'sync']);
        $queue = Queue::connection('pogod');
        $queue->push(new Step('job'));
        $job = tap($queue->pop())->fail(new RuntimeException());
        app('queue.failer')->log('pogod', 'default', $job->getRawBody(), new RuntimeException());
        $this->assertCount(1, app('queue.failer')->all());

        Workers::client()->retryFailed('default', $job->getJobId());
        $queue->pop();
        $this->assertSame([], app('queue.failer')->all());
    }

    #[Group(Workers::ON_NODE)]
    public function testEachAttemptHasItsTraceAndFailuresGroup(): void
    {
        $this->serveSite(['processes = 0' => 'processes = 1']);
        Queue::bulk([new Step('order 7', 'throw', tries: 2), new Step('order 4711', 'throw', tries: 2)]);
        $this->project->await('both have failed', fn () => count($this->jobs('failed')) === 2);

        $job = $this->jobs('failed')[0];
        $trace = 'RuntimeException: order \d+ broke . in \S+Step.php:\d+\nStack trace:\n#0 ';
        $this->assertMatchesRegularExpression("/^Laravel: $trace/", $job['reason']);
        $this->assertMatchesRegularExpression("/^$trace/", $job['history'][0]['reason']);
        $this->assertSame([2], array_column($this->visitor()->get('jobs/reasons')['reasons'], 'count'));
    }

    #[Group(Workers::ON_NODE)]
    public function testBrowserRetriesTheJobsOfOneReasonByKeyboard(): void
    {
        $this->serveSite();
        Queue::bulk(array_fill(0, 4, new Step('job')));
        array_map($this->failNext(...), ['no such address', ...array_fill(0, 3, 'card was declined')]);

        $root = dirname(__DIR__, 3);
        $run = fn (string ...$command) => (new Process($command, $root, timeout: 600))->mustRun();
        $run('scripts/dashboard.sh', 'install');
        $options = ['--url', "{$this->visitor()->site}/pogod", '--reason', 'card was declined', '--count', '3'];
        $run('node', 'server/admin/dashboard/browser/run.js', 'retry', ...$options);

        $this->assertSame(3, Queue::size());
        $this->assertStringContainsString('no such address', collect($this->jobs('failed'))->sole()['reason']);
    }

    /** The payload of a job that has used one try under another id, as after a release by a listener. */
    private function spent(Step $job): string
    {
        Queue::pushOn('aside', $job);

        return json_encode(['attempts' => 1] + tap(Queue::pop('aside'))->delete()->payload());
    }

    /** The batch's job fails for a cause outside of itself, so that its retry can go well. */
    private function failBatchAndWork(): void
    {
        while ($job = Queue::pop()) {
            isset($job->payload()['data']['batchId']) ? $job->fail(new RuntimeException()) : $this->process($job);
        }
    }

    private function work(): void
    {
        while ($job = Queue::pop()) {
            $this->process($job);
        }
    }

    private function process(object $job): void
    {
        $worker = app('queue.worker')->setCache(app('cache.store'));
        rescue(fn () => $worker->process('pogod', $job, new WorkerOptions()), report: false);
    }
}
