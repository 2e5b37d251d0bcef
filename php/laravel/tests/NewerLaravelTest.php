<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Journey;
use App\Ledger;
use App\Lingering;
use App\Step;
use Illuminate\Queue\Events\JobRetryRequested;
use Illuminate\Queue\Failed\NullFailedJobProvider;
use Illuminate\Queue\QueueManager;
use Illuminate\Queue\Worker;
use Illuminate\Support\Facades\Artisan;
use Illuminate\Support\Facades\Event;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\Attributes\Group;
use Pogod\Laravel\Framework\Arguments;
use Pogod\Laravel\Node;
use Pogod\Laravel\Queue\FailedJobs;
use Pogod\Laravel\Tests\Support\ChangedLaravel;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\StepsTestCase;
use Pogod\Laravel\Tests\Support\Workers;
use RuntimeException;

/** What later versions of Laravel add. Where this one lacks it, a test makes the call, or changes a copy of a class. */
#[Group(Workers::ANY)]
final class NewerLaravelTest extends StepsTestCase
{
    public function testFlushOfOneQueueLeavesTheOthers(): void
    {
        $this->serve(workers: 0);
        $failer = app('queue.failer');
        foreach (['sftp', 'payouts'] as $queue) {
            $this->failIn($queue);
            $failer->log('redis', $queue, json_encode(['uuid' => $queue]), new RuntimeException());
        }

        $failer->flush(1, 'sftp');
        $failer->flush(null, '');
        $failer->flush(null, 'unknown');
        $this->assertCount(4, $failer->all());

        $failer->flush(null, 'sftp');
        $this->assertSame(['payouts', 'payouts'], array_column($failer->all(), 'queue'));
    }

    public function testProviderThatTakesAQueueGetsIt(): void
    {
        $this->serve(workers: 0);
        $others = new class () extends NullFailedJobProvider {
            public array $flushed = [];

            public function flush($hours = null, $queue = null)
            {
                $this->flushed = [$hours, $queue];
            }
        };

        (new FailedJobs('pogod', $others))->flush(3, 'sftp');

        $this->assertSame([3, 'sftp'], $others->flushed);
    }

    public function testDeletionWithAnUnknownArgumentIsRefused(): void
    {
        $this->serve(workers: 0);
        $this->failIn('default');
        $failer = app('queue.failer');
        $newerQueue = new class () {
            public function clear($queue, $state = null)
            {
            }
        };

        $calls = [
            fn () => $failer->flush(null, null, 'App\Other'),
            fn () => $failer->prune(now()->addDay(), 'other'),
            fn () => Arguments::refuseThoseOf($newerQueue::class, 'clear', ['default', 'delayed'], known: 1),
        ];
        foreach ($calls as $call) {
            $this->assertStringStartsWith('Nothing was deleted', $this->thrownBy($call)->getMessage());
        }

        $this->assertSame(1, $failer->count());
        $this->assertSame(1, $failer->prune(now()->addDay(), null));
    }

    public function testDeletionsMayBeCallbacksOfACollection(): void
    {
        $this->serve(workers: 0);
        $id = $this->failIn('default');
        Queue::push(new Step('waits'));

        collect([$id])->each(app('queue.failer')->forget(...));
        collect(['default'])->each(Queue::connection()->clear(...));

        $this->assertSame([0, 0], [app('queue.failer')->count(), Queue::size()]);
    }

    public function testLaravelsOwnHandlerRunsAtATimeOut(): void
    {
        $this->serveWithWorker(['/signal\(SIGALRM, .*\s*if \(\$job\) \{/' => '$0 \App\Ledger::add("new", "run");']);

        dispatch(new Step('job', 'hang', tries: 1, timeout: 1));
        $this->project->await('the job has failed', fn () => $this->jobs('failed'));

        $this->assertSame([['run'], ['hang', 'TimeoutExceededException']], [Ledger::of('new'), Ledger::of('job')]);
    }

    #[Group(Workers::ON_NODE)]
    public function testWorkerOfANodeSaysThatItKillsAtATimeOut(): void
    {
        $this->serveWithoutKills();

        dispatch(new Step('job', 'hang', tries: 1, timeout: 1));
        $this->project->await('the job has failed', fn () => $this->jobs('failed'));

        $this->assertStringNotContainsString('local.ERROR', $this->log());
        $this->assertMatchesRegularExpression('/note .*killOnTimeout/', $this->artisan('pogod:check --skip=scheduler'));
    }

    public function testJobThatCatchesItsTimeOutKeepsItsBlock(): void
    {
        Workers::areRemote() || $this->markTestSkipped('Only queue:work goes on after a time-out.');
        $this->serveWithoutKills();

        dispatch(new Lingering());

        $this->assertSame(['0'], $this->project->await('the job has gone on', fn () => Ledger::of('pushed')));
        $this->project->await('its block has ended', fn () => Queue::size('held') === 1);
    }

    #[Group(Workers::ON_NODE)]
    public function testMemoryMayBeAShareOfTheLimit(): void
    {
        $project = Project::installed()->onlyForJobs();
        $project->replace('queue-worker.php', 'Pogod\\', 'ini_set("memory_limit", "8G"); Pogod\\');
        $this->serve(1, ['TRIES = "1"' => 'TRIES = "1", QUEUE_MEMORY = "1%"'], $project);

        Queue::bulk([new Step('first', 'litter'), new Step('second', 'litter')]);
        $this->awaitEmptyQueues();

        $this->assertCount(1, array_unique(Ledger::of('booted')));
        $this->assertStringNotContainsString('QUEUE_MEMORY', $this->log());
    }

    #[Group(Workers::ON_NODE)]
    public function testShareOfNoLimitIsNamed(): void
    {
        $this->serve(1, ['TRIES = "1"' => 'TRIES = "1", QUEUE_MEMORY = "60%"']);

        $this->project->await('it is named', fn () => str_contains($this->log(), 'QUEUE_MEMORY is a share'));
        $this->assertStringContainsString('Set memory_limit', $this->log());
    }

    public function testWorkerFollowsAForward(): void
    {
        $this->needsForwards();
        $project = Project::installed()->onlyForJobs();
        $project->write('routes/web.php', '<?php app("queue")->forward("default", "new");');
        $this->serve(1, project: $project);

        dispatch(new Journey(static fn (Journey $job) => Ledger::add('queue', $job->job->getQueue())));

        $this->assertSame(['new'], $this->project->await('the job has run', fn () => Ledger::of('queue')));
    }

    public function testRetryFollowsAForwardUnlessItWouldLoseSteps(): void
    {
        $this->needsForwards();
        $this->serve(workers: 0);
        dispatch(new Step('plain', 'fail'));
        dispatch(new Journey(static fn (Journey $job) => $job->fail()));
        dispatch(new Journey(static fn (Journey $job) => [$job->note('charge'), $job->fail()]));
        $this->work(3);

        Queue::forward('default', 'new');
        Artisan::call('queue:retry all');

        $this->assertSame(1, substr_count(Artisan::output(), 'stays in [default]'));
        $this->assertSame([2, []], [count($this->jobs('ready', 'new')), $this->jobs('failed')]);
        $this->assertSame([1], array_column($this->jobs('ready'), 'step_count'));
    }

    public function testTwoRetriesAtOncePushOneCopyToAForward(): void
    {
        $this->needsForwards();
        $this->serve(workers: 0);
        dispatch(new Step('plain', 'fail'));
        dispatch(new Journey(static fn (Journey $job) => $job->fail()));
        $this->work(2);
        $this->project->write('routes/web.php', '<?php app("queue")->forward("default", "new");');
        Queue::forward('default', 'new');

        // The other command comes between this one's look at a job and its push.
        Event::listen(JobRetryRequested::class, fn (object $event) => $this->artisan("queue:retry {$event->job->id}"));
        Artisan::call('queue:retry all');

        $this->assertSame([2, []], [count($this->jobs('ready', 'new')), $this->jobs('failed')]);
    }

    public function testResumeEndsAPauseWhoseForwardHasChanged(): void
    {
        $this->needsForwards();
        $this->serve(workers: 0);
        array_map(fn (string $queue) => Queue::pushOn($queue, new Step('job')), ['reports', 'default', 'other']);
        $paused = fn () => collect(Node::status())->where('paused', true)->pluck('queue')->sort()->values()->all();

        Artisan::call('queue:pause pogod:reports');
        Queue::forward('reports', 'default');
        Artisan::call('queue:pause pogod:reports');
        $this->assertSame(['default', 'reports'], $paused());
        Queue::forward('reports', 'other');
        Artisan::call('queue:resume pogod:reports');
        $this->assertSame([], $paused());

        Artisan::call('queue:pause pogod:reports');
        Queue::forward('reports', 'default');
        Queue::pauseFor('pogod', 'reports', 3600);
        $this->assertSame(['default'], $paused());

        cache()->forever('pogod:paused:pogod:reports', true); // as 0.6 does
        Artisan::call('queue:resume pogod:reports');
        $this->assertSame([], $paused());
    }

    private function needsForwards(): void
    {
        method_exists(QueueManager::class, 'forward') || $this->markTestSkipped('This Laravel forwards no queues.');
    }

    private function failIn(string $queue): string
    {
        $id = Queue::pushOn($queue, new Step('job'));
        Queue::pop($queue)->fail(new RuntimeException());

        return $id;
    }

    private function serveWithoutKills(): void
    {
        $this->serveWithWorker(property_exists(Worker::class, 'killOnTimeout')
            ? ['/\$killOnTimeout = \Ktrue/' => 'false']
            : [
                '/public \$paused = false;/' => '$0 public static $killOnTimeout = false;',
                '/new JobTimedOut\([^;]*;/' => '$0 throw_unless(static::$killOnTimeout, $e);',
            ]);
    }

    /** @param array<string, string> $changes of Laravel's worker */
    private function serveWithWorker(array $changes): void
    {
        $project = Project::installed()->onlyForJobs();
        ChangedLaravel::write("$project->dir/Worker.php", Worker::class, $changes);
        foreach (['queue-worker.php', 'artisan'] as $script) {
            $project->replace($script, "autoload.php';", "autoload.php'; require __DIR__ . '/Worker.php';");
        }

        $this->serve(1, project: $project);
    }
}
