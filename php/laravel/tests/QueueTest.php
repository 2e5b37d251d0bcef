<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Ledger;
use App\Step;
use App\UniqueStep;
use DateInterval;
use Illuminate\Queue\Events\JobProcessing;
use Illuminate\Queue\Events\JobQueued;
use Illuminate\Queue\Jobs\InspectedJob;
use Illuminate\Queue\QueueManager;
use Illuminate\Queue\WorkerOptions;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\Event;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\Attributes\Group;
use Pogod\Attempts\Outcome;
use Pogod\Laravel\Node;
use Pogod\Laravel\PogodException;
use Pogod\Laravel\Queue\FailureNotice;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Laravel\Tests\Support\Workers;
use Pogod\Native\ReservingSource;
use RuntimeException;

/** The contract of a queue connection, on a node without workers. */
#[Group(Workers::ANY)]
final class QueueTest extends TestCase
{
    protected function setUp(): void
    {
        $this->serve(workers: 0, tomlChanges: ['[web]' => "[queue.small]\nmax_messages = 2\n[web]"]);
    }

    #[Group(Workers::ON_NODE)] // a remote worker names its time-out as it takes the job
    public function testLeaseLastsAsLongAsTheTimeOutOfTheWorker(): void
    {
        $brief = static fn (string $queue): string => "\n[queue.$queue]\nvisibility_timeout = '1s'\n";
        $this->project->write('pogod.toml', $this->project->read('pogod.toml') . $brief('default') . $brief('control'));
        $this->server->run('pogod config reload');
        $this->project->replace('config/app.php', "'local'", "'production'"); // or queue:listen may take no jobs

        $commands = ['work --max-jobs=1 --timeout=600', 'work --once --timeout=0', 'listen --timeout=600'];
        foreach ($commands as $n => $command) {
            dispatch(new Step("job $n", 'wait'));
            $this->project->start('env ' . Workers::php() . " artisan queue:$command", $this->server->env);
            $this->project->await('the job runs', fn (): array => Ledger::of("job $n"));
        }

        // No worker has this later job, so it has the queue's time.
        Queue::push(new Step('control'), queue: 'control');
        $this->assertNotNull(Queue::pop('control'));
        $this->project->await('its lease has ended', fn (): bool => $this->jobs('reserved', 'control') === []);
        $attempts = array_column($this->jobs('reserved'), 'attempts');
        Ledger::add('gate', 'open');

        $this->assertSame([1, 1, 1], $attempts);
    }

    public function testJobThatIsReleasedAfterItsDeletionComesAgain(): void
    {
        Queue::push(new Step('job'));
        tap(Queue::pop())->delete()->release();

        $this->assertSame(2, Queue::pop()?->attempts());
    }

    public function testJobsGoThroughTheirStates(): void
    {
        $this->assertNull(Queue::pop('new'));
        $this->assertSame([0, 0], [Queue::size('new'), Queue::clear('new')]);
        $this->assertNull(Queue::creationTimeOfOldestPendingJob());

        $first = Queue::push(new Step('first'));
        $second = Queue::later(now()->subHour(), new Step('overdue'));
        Queue::later(now()->addHour(), new Step('later'));
        Queue::pushOn('other', new Step('elsewhere'));
        $job = Queue::pop();
        $this->assertSame([$first, 1], [$job->getJobId(), $job->attempts()]);
        $this->assertSame([1, 1, 1], [Queue::pendingSize(), Queue::delayedSize(), Queue::reservedSize()]);
        $this->assertSame([3, 4], [Queue::size(), Queue::totalSize()]);
        $this->assertSame(intdiv((int) $second, 1000), Queue::creationTimeOfOldestPendingJob());

        $job->release();
        Queue::pop()->release(3600);
        $job = Queue::pop();
        $this->assertSame([$first, 2], [$job->getJobId(), $job->attempts()]);

        $job->delete();
        $this->assertSame([2, 2, 0], [Queue::delayedSize(), Queue::clear(), Queue::size()]);
    }

    public function testPopsJobWithEndlessTimeout(): void
    {
        $id = Queue::push(new Step('job', timeout: 999_999_999));

        $this->assertSame($id, Queue::pop()->getJobId());
    }

    public function testListsJobs(): void
    {
        class_exists(InspectedJob::class) || $this->markTestSkipped('This Laravel lists no jobs.');

        Queue::push(new Step('now'));
        Queue::laterOn('other', 3600, new Step('later'));

        $this->assertSame([Step::class], Queue::pendingJobs()->pluck('name')->all());
        $this->assertSame(['other'], Queue::allDelayedJobs()->pluck('queue')->all());
        $this->assertCount(0, Queue::reservedJobs('new'));
    }

    public function testPausedQueueHandsOutNothing(): void
    {
        Queue::connection()->pause();
        Queue::push(new Step('waits'));
        $this->assertNull(Queue::pop());

        Queue::connection()->resume();
        $this->assertNotNull(Queue::pop());
    }

    public function testPausedClassHoldsUpNoOtherAndSpendsNoAttempt(): void
    {
        Queue::push(new Step('wild'));
        Queue::connection()->pause(name: Step::class);
        Queue::push(new UniqueStep('other'));

        $other = Queue::pop();
        $other->delete();
        $this->assertSame([UniqueStep::class, null], [$other->resolveName(), Queue::pop()]);
        $this->assertSame([1, 1], [Queue::size(), Queue::connection()->delayedSize()]);

        Queue::connection()->pauseFor(3600, name: Step::class);
        $this->assertNotNull(Node::status('default')[0]['paused_names'][0]['until']);

        Queue::connection()->resume(name: Step::class);
        $wild = $this->project->await('it is handed out', fn () => Queue::pop());
        $this->assertSame([Step::class, 1], [$wild->resolveName(), $wild->attempts()]);
        $wild->delete();
    }

    public function testLaravelPausesAQueueBeforeItsFirstJob(): void
    {
        method_exists(QueueManager::class, 'pauseFor') || $this->markTestSkipped('This Laravel pauses no queues.');

        Queue::resume('pogod', 'new');
        Queue::pause('pogod', 'new');
        Queue::pushOn('new', new Step('job'));
        $this->artisan('queue:work --queue=new --once --sleep=0');

        $this->assertSame([[], 1], [Ledger::of('job'), Queue::size('new')]);
    }

    public function testPauseOfAllReachesTheNodeAndLeavesOtherPauses(): void
    {
        method_exists(QueueManager::class, 'pauseAll') || $this->markTestSkipped('This Laravel cannot pause all.');
        $names = ['alone', 'default', 'later', 'operator', 'resumed'];
        array_map(fn (string $queue) => Queue::pushOn($queue, new Step('job')), $names);
        $paused = fn () => array_values(array_filter($names, fn (string $queue) => Node::status($queue)[0]['paused']));
        $this->server->run('pogod queue pause operator');
        Queue::pause('pogod', 'alone');
        Queue::pause('pogod', 'resumed');

        $this->artisan('queue:pause --all');
        Queue::pause('pogod', 'later');
        Queue::resume('pogod', 'resumed');
        $this->assertSame($names, $paused());

        $this->artisan('queue:resume --all');
        $this->assertSame(['alone', 'later', 'operator'], $paused());
    }

    public function testPauseWithAnEndReplacesOnlyLaravelsOwn(): void
    {
        method_exists(QueueManager::class, 'pauseFor') || $this->markTestSkipped('This Laravel pauses no queues.');
        Queue::push(new Step('job'));
        $end = fn () => strtotime(Node::status('default')[0]['paused_until'] ?? '1970-01-01Z');

        Queue::pause('pogod', 'default');
        foreach ([[7200, 7200], [now()->addHour(), 3600], [new DateInterval('P1D'), 86400]] as [$time, $seconds]) {
            Queue::pauseFor('pogod', 'default', $time);
            $this->assertEqualsWithDelta(time() + $seconds, $end(), 600);
        }
        Queue::pauseFor('pogod', 'default', 0);
        $this->project->await('the pause has ended', fn () => !Node::status('default')[0]['paused']);

        $this->server->run('pogod queue pause default');
        Queue::pauseFor('pogod', 'default', 1);
        $this->assertSame([true, 0], [Node::status('default')[0]['paused'], $end()]);
    }

    public function testEveryRefusalThrows(): void
    {
        $code = fn (callable $action) => $this->thrownBy($action)->getCode();
        $this->assertSame(PogodException::TOO_LARGE, $code(fn () => Queue::push(new Step(str_repeat('x', 1 << 20)))));

        $this->server->kill();
        $this->assertSame(PogodException::UNAVAILABLE, $code(fn () => Queue::size()));
        $this->assertSame(PogodException::UNAVAILABLE, $code(fn () => Queue::push(new Step('lost'))));
        $this->assertSame(PogodException::UNAVAILABLE, $code(fn () => Queue::pop()));
    }

    public function testUniqueJobThatWasRefusedCanBeDispatchedAgain(): void
    {
        Queue::bulk([new Step('a'), new Step('b')], '', 'small');
        $this->thrownBy(fn () => dispatch(new UniqueStep('job'))->onQueue('small'));
        dispatch(new UniqueStep('job'));

        $this->assertSame(1, Queue::size());
    }

    #[Group(Workers::ON_NODE)]
    public function testAckThatIsRefusedIsReported(): void
    {
        $id = Queue::push(new Step('done'));
        $job = Queue::pop();
        $this->server->kill();
        $job->delete();

        $this->assertStringContainsString("the outcome of job $id", $this->project->read('storage/logs/laravel.log'));
    }

    public function testBulkPushesAllOrNone(): void
    {
        $announced = collect();
        Event::listen(fn (JobQueued $event) => $announced->push($event->id));
        $jobs = [new Step('a', tries: 2, labels: ['a', 'all']), new Step('b', labels: ['all']), new Step('c')];

        $this->assertInstanceOf(PogodException::class, $this->thrownBy(fn () => Queue::bulk($jobs, '', 'small')));
        $this->assertSame(0, Queue::size('small'));

        Queue::bulk(array_slice($jobs, 0, 2), '', 'small');
        $ready = $this->jobs('ready', 'small');
        $this->assertSame(array_column($ready, 'id'), $announced->all());
        $this->assertEqualsCanonicalizing([Step::class, 'a', 'all'], $ready[0]['tags']);
        $this->assertEqualsCanonicalizing([Step::class, 'all'], $ready[1]['tags']);
    }

    public function testBulkSplitsWhatOneCommitCannotHold(): void
    {
        Queue::bulk([]);
        Queue::bulk([...array_fill(0, 1001, new Step('many')), new Step('later', delay: 3600)]);
        Queue::bulk(array_fill(0, 300, new Step('tagged', labels: [str_repeat('é', 99), ...range(1, 20)])));
        Queue::bulk(array_fill(0, 17, new Step(str_repeat('"', 500_000))));

        $this->assertSame([1318, 1], [Queue::pendingSize(), Queue::delayedSize()]);
    }

    public function testAfterCommit(): void
    {
        foreach (['rollBack' => 1, 'commit' => 3] as $end => $size) {
            DB::beginTransaction();
            dispatch(new Step('single'))->afterCommit();
            Queue::bulk([new Step('bulk', afterCommit: true), new Step('at once')]);
            $this->assertSame(1, Queue::size());

            DB::$end();
            $this->assertSame($size, Queue::clear());
        }
    }

    public function testReleaseWithoutTriesNeedsNoNotice(): void
    {
        Queue::push(new Step('job', 'release', tries: 1));
        $this->artisan('queue:work --max-jobs=2');

        $this->assertSame(['release', 'MaxAttemptsExceededException'], Ledger::of('job'));
    }

    /** That is how Context and packages for tenants restore what the job was pushed with. */
    public function testListenersSeeThePayloadBeforeNoticeCallsFailed(): void
    {
        Queue::createPayloadUsing(fn () => ['tenant' => 'acme']);
        Queue::before(fn (JobProcessing $event) => Ledger::add('job', $event->job->payload()['tenant']));
        Queue::push(new Step('job', tries: 1));
        Workers::settle(Queue::pop(), Outcome::release(0));
        Workers::settle(Queue::pop(), Outcome::release(0)); // so the node fails it
        app('queue.worker')->runNextJob('pogod', 'default', new WorkerOptions());

        $this->assertSame(['acme', 'MaxAttemptsExceededException'], Ledger::of('job'));
        $this->assertSame(0, Queue::totalSize());
    }

    public function testNoticeOutlastsAPauseAndAListenerThatThrows(): void
    {
        $this->project->replace('pogod.toml', "[queue]\n", "[queue]\nfailed_to = 'failures'\n");
        $this->server->run('pogod config reload');
        Queue::before(fn () => throw new RuntimeException());
        Queue::push(new Step('job', tries: 5));
        Workers::settle(Queue::pop(), Outcome::fail('timed out after 1s'));
        $this->assertTrue(Queue::pop('failures')->postpone(0));
        app('queue.worker')->runNextJob('pogod', 'failures', new WorkerOptions());

        $this->assertSame([['TimeoutExceededException'], 0], [Ledger::of('job'), Queue::totalSize()]);
    }

    public function testNoticeThatIsStoredAsAJobCallsFailed(): void
    {
        Queue::push(new Step('job'));
        $notice = ['id' => '1-1', 'queue' => 'default', 'attempts' => 1, 'reason' => 'crashed'];
        Queue::push(FailureNotice::class . '@handle', $notice + ['payload' => Queue::pop()->getRawBody()], 'failures');
        Queue::pop('failures')->fire();

        $this->assertSame([['MaxAttemptsExceededException'], 0], [Ledger::of('job'), Queue::size('failures')]);
    }

    #[Group(Workers::ON_NODE)]
    public function testPagesPushUnderPhpFpm(): void
    {
        $fpm = getenv('FPM_BIN') ?: $this->markTestSkipped("It needs the distribution's PHP.");

        [$dir, $extension] = [$this->project->dir, dirname(__DIR__, 3) . '/bin/pogo.so'];
        $this->project->write('fpm.conf', "error_log = $dir/storage/logs/fpm.log\n[shop]\nlisten = $dir/fpm.sock\n"
            . "pm = static\npm.max_children = 1\nenv[DISTRIBUTION] = \$DISTRIBUTION\n");
        $master = $this->project->start("$fpm -FRy fpm.conf -d extension=$extension -d pogo.socket=\$POGOD_SOCKET");
        $socket = $this->project->await('php-fpm listens', fn () => @stream_socket_client("unix://$dir/fpm.sock"));

        // One request of FastCGI: its beginning, its variables, and an empty body.
        $pair = fn ($name, $value) => pack('CC', strlen($name), strlen($value)) . $name . $value;
        $variables = $pair('REQUEST_METHOD', 'GET') . $pair('SCRIPT_FILENAME', "$dir/public/index.php");
        foreach ([[1, pack('nx6', 1)], [4, $variables], [4, ''], [5, '']] as [$type, $body]) {
            fwrite($socket, pack('CCnnx2', 1, $type, 1, strlen($body)) . $body);
        }
        $answer = stream_get_contents($socket);
        $master->stop();

        $this->assertStringContainsString('queued', $answer);
        $this->assertStringContainsString('fpm-fcgi', Queue::pop()->getRawBody());
    }

    #[Group(Workers::ON_NODE)]
    public function testAnOutcomeThatFindsNoNodeIsNotReplaced(): void
    {
        Queue::push(new Step('job'));
        $attempt = (new ReservingSource())->take('default')->attempt;
        $this->server->kill();
        $this->thrownBy(fn () => Queue::size()); // the link is known to be lost

        $this->assertSame(PogodException::UNAVAILABLE, $attempt->end(Outcome::release(0))->code);
        $this->assertTrue($attempt->end(Outcome::ack())->says('not_held'));
    }
}
