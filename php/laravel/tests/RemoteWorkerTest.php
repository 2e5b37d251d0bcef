<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Journey;
use App\Ledger;
use App\Nothing;
use App\Probe;
use App\Step;
use App\UniqueStep;
use Illuminate\Bus\UniqueLock;
use Illuminate\Queue\Middleware\WithoutOverlapping;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Laravel\Tests\Support\Workers;
use Pogod\Tests\RequestLog;
use Pogod\Tests\Server;
use Pogod\Tests\Support\PlainPhp;
use Symfony\Component\Process\Process;

/** What only remote workers do. The node has no PHP, and nobody frees a job for them. */
final class RemoteWorkerTest extends TestCase
{
    protected function setUp(): void
    {
        $this->project = Project::remote();
        $this->server = (new Server($this->project))->start()->connect();
        Workers::setUrl($this->project, Workers::urlOf($this->server));
        $this->project->boot();
    }

    #[TestWith(['queue:work --timeout=5000', null, 5000])]
    #[TestWith(['queue:work --timeout=0', null, 45])]
    #[TestWith(['queue:work --timeout=5000', 700, 700])]
    #[TestWith(['queue:work --once', 0, 45])]
    #[TestWith(['queue:listen --timeout=5000', null, 5000])]
    public function testLeaseLastsAsLongAsTheJobMay(string $command, ?int $own, int $seconds): void
    {
        dispatch(new Step('job', 'wait', timeout: $own));
        $this->start($command);
        $this->project->await('the job runs', fn () => Ledger::of('job'));

        $this->assertEqualsWithDelta($seconds, $this->secondsOfLease(), min($seconds, 200));
        Ledger::add('gate', 'open');
        $this->awaitEmptyQueues();
    }

    public function testOnlyAWorkerOnPogodIsReplaced(): void
    {
        dispatch(new Step('job', 'wait'));
        $this->project->replace('.env', 'QUEUE_CONNECTION=pogod', 'QUEUE_CONNECTION=sync');
        $this->project->write('worker.php', '<?php require "vendor/autoload.php";
            (require "bootstrap/app.php")->make(Illuminate\Contracts\Console\Kernel::class)->bootstrap();
            echo app("queue.worker")::class;');
        $this->assertSame('Illuminate\Queue\Worker', $this->project->run(PlainPhp::command() . ' worker.php'));

        $this->start('queue:work pogod --timeout=5000');
        $this->project->await('the job runs', fn () => Ledger::of('job'));

        $this->assertEqualsWithDelta(5000, $this->secondsOfLease(), 200);
    }

    public function testWorkerThatAnotherCommandCallsKeepsItsTimeout(): void
    {
        dispatch(new Step('job', 'wait'));
        $this->project->write('routes/web.php', $this->project->read('routes/web.php') . '
            Illuminate\Support\Facades\Artisan::command("own", function () {
                $this->call("queue:work", ["connection" => "pogod", "--timeout" => 5000]);
            });');

        $this->start('own', ['QUEUE_CONNECTION' => 'sync']);
        $this->project->await('the job runs', fn () => Ledger::of('job'));

        $this->assertEqualsWithDelta(5000, $this->secondsOfLease(), 200);
    }

    public function testLeaseFollowsATimeoutThatOnlyThePayloadHas(): void
    {
        Queue::pushOn('aside', new Step('job', 'wait', timeout: 5000));
        Workers::client()->push('default', $this->jobs('ready', 'aside')[0]['payload']);
        $this->start('queue:work');
        $this->project->await('the job runs', fn () => Ledger::of('job'));

        $this->assertEqualsWithDelta(5000, $this->secondsOfLease(), 200);
    }

    public function testTouchExtendsTheAlarmAndTheLease(): void
    {
        dispatch(new Journey(static function (Journey $job): void {
            $job->job->touch(5000);
            $job->job->touch(1);
            Ledger::add('alarm', (string) pcntl_alarm(0));
            sleep(3600);
        }));
        $this->start('queue:work');

        [$alarm] = $this->project->await('the job has more time', fn () => Ledger::of('alarm'));
        $this->assertEqualsWithDelta([5000, 5000], [(int) $alarm, $this->secondsOfLease()], 200);
    }

    #[TestWith(['alarm', 3600, ''])]
    #[TestWith(['alarm', null, '--backoff=3600,0'])]
    #[TestWith(['fatal error', 3600, ''])]
    #[TestWith(['fatal error', null, '--backoff=3600'])]
    public function testJobAndItsLockAreFreeWhenTheWorkerHasEnded(string $end, ?int $backoff, string $option): void
    {
        $job = new Journey(static function () use ($end): void {
            if ($end === 'alarm') {
                posix_kill(getmypid(), SIGALRM);
            }
            ini_set('memory_limit', '64M');
            for ($all = []; true;) {
                $all = [$all, random_bytes(1000)];
            }
        }, tries: 2, timeout: 3600, backoff: $backoff);
        $overlapping = new WithoutOverlapping('key');
        dispatch($job->through([$overlapping]));

        $this->awaitEnd($this->start("queue:work $option"));

        $this->assertSame([1], array_column($this->jobs('delayed'), 'attempts'));
        $this->assertEqualsWithDelta(time() + 3600, strtotime($this->jobs('delayed')[0]['due_at']), 1000);
        $this->assertFalse(cache()->lock($overlapping->getLockKey($job))->isLocked());
    }

    public function testAlarmThatFallsIntoAFailingQueryStillEndsTheJob(): void
    {
        dispatch(new Journey(static function (): void {
            $holder = new \PDO('sqlite:storage/busy.sqlite');
            $holder->exec('begin immediate');
            $waiter = new \PDO('sqlite:storage/busy.sqlite', options: [\PDO::ATTR_TIMEOUT => 2]);
            rescue(fn () => $waiter->exec('begin immediate'), report: false);
            sleep(30);
        }, tries: 1, timeout: 1));

        $this->awaitEnd($this->start('queue:work --max-jobs=1'));

        $this->assertStringContainsString('timed out', $this->jobs('failed')[0]['reason'] ?? '');
    }

    public function testWorkerAndItsJobOutliveTheNode(): void
    {
        $job = (new UniqueStep('job', 'wait', tries: 1))->through([new WithoutOverlapping('key')]);
        dispatch($job->chain([new Step('next')]));
        $busy = $this->start('queue:work --timeout=600');
        $this->project->await('the job runs', fn () => Ledger::of('job'));
        $idle = $this->startIdle('--queue="high, other"', 'other');

        $this->server->kill();
        Ledger::add('gate', 'open');
        $this->project->await('a poll has failed', fn () => $this->project->read('storage/logs/laravel.log'));
        $this->server->start()->connect();
        Queue::pushOn('other', new Step('next'));
        $this->awaitEmptyQueues();

        $this->assertSame([['wait'], ['succeed', 'succeed']], [Ledger::of('job'), Ledger::of('next')]);
        $this->assertTrue(app(UniqueLock::class)->acquire($job));
        $this->assertSame([true, true, []], [$busy->isRunning(), $idle->isRunning(), $this->jobs('failed')]);
    }

    /** Without its token, a call fails at once as it would after a minute of outage. */
    public function testAckIsSentUntilANodeAnswersOrTheWorkerIsToldToStop(): void
    {
        $this->project->replace('config/cache.php', "'default' => 'pogod'", "'default' => 'file'");
        $this->project->write('token', Workers::TOKEN);
        Queue::bulk([new Step('job', 'wait'), new Step('job', 'wait')]);
        $env = ['POGOD_TOKEN' => 'null', 'POGOD_TOKEN_FILE' => 'token'];
        $atItsLimit = $this->start('queue:work --timeout=600 --max-jobs=1', $env);
        $stopped = $this->start('queue:work --timeout=600', $env);
        $this->project->await('both jobs run', fn () => count(Ledger::of('job')) === 2);

        $this->project->run('mv token away');
        $atItsLimit->signal(SIGUSR2); // a pause is no stop
        Ledger::add('gate', 'open');
        $waits = fn (): int => substr_count($this->project->read('storage/logs/processes.log'), 'waits for a node');
        $this->project->await('both acks wait', fn () => $waits() === 2 || !$atItsLimit->isRunning());
        $stopped->signal(SIGTERM);
        $this->awaitEnd($stopped);

        $this->project->run('mv away token');
        $this->awaitEnd($atItsLimit);
        $this->assertSame([1, []], [count($this->jobs('reserved')), $this->jobs('ready')]);
    }

    public function testEmptyJobCostsOneRequest(): void
    {
        Queue::bulk(array_fill(0, 50, new Nothing()));
        $requests = new RequestLog($this->project, $this->server->env['POGOD_ADMIN_LISTEN']);

        $command = 'queue:work --queue=high,default --stop-when-empty --sleep=0 --tries=2';
        $this->awaitEnd($this->start($command, ['POGOD_URL' => "http://$requests->address"]));

        $this->assertSame(0, Queue::size());
        $this->assertGreaterThanOrEqual(50, $requests->count('POST /'));
        $this->assertLessThanOrEqual(56 + $requests->addedByStalls(), $requests->count('POST /'), $requests->text());
    }

    public function testWorkerWarnsOnceIfItLacksAFunctionOfPcntl(): void
    {
        Queue::bulk([new Step('job'), new Step('job')]);

        $php = PlainPhp::command() . ' -d disable_functions=pcntl_sigprocmask';
        $said = $this->project->run("$php artisan queue:work --max-jobs=2 --quiet 2>&1");

        $this->assertSame([1, ['succeed', 'succeed']], [substr_count($said, 'extension pcntl'), Ledger::of('job')]);
    }

    #[TestWith(['default', 'wrong', 'POGOD_TOKEN'])]
    #[TestWith(['default,a/b', Workers::TOKEN, 'a/b'])]
    public function testWrongSettingEndsTheWorker(string $queues, string $token, string $says): void
    {
        $worker = $this->start("queue:work --queue=$queues", ['POGOD_TOKEN' => $token]);
        $this->awaitEnd($worker);

        $this->assertSame(1, $worker->getExitCode());
        $this->assertStringContainsString($says, $this->project->read('storage/logs/processes.log'));
    }

    public function testWorkerEndsIfItsTokenStaysRefused(): void
    {
        $worker = $this->startIdle('--sleep=1');
        $this->project->replace('pogod.toml', hash('sha256', Workers::TOKEN), hash('sha256', 'another'));
        $this->server->run('pogod config reload');

        $refusals = fn (): int => substr_count($this->project->read('storage/logs/laravel.log'), 'ERROR');
        $this->project->await('it has outlived some refusals', fn () => $refusals() >= 2);
        $this->awaitEnd($worker);

        $this->assertSame(1, $worker->getExitCode());
        $this->assertStringContainsString('POGOD_TOKEN', $this->project->read('storage/logs/laravel.log'));
        $this->assertStringContainsString('is refused', $this->project->read('storage/logs/processes.log'));
    }

    /** @param array<string, string> $env */
    private function start(string $command, array $env = []): Process
    {
        return $this->project->start(PlainPhp::command() . " artisan $command", $env);
    }

    /** Returns when the worker has done a job, and looks for the next. */
    private function startIdle(string $options, string $queue = 'default'): Process
    {
        Queue::pushOn($queue, new Probe('listen', timeout: 600));
        $worker = $this->start("queue:work $options");
        $this->project->await('the worker is idle', fn () => in_array('JobPopping', Ledger::of('events'), true));

        return $worker;
    }

    private function awaitEnd(Process $worker): void
    {
        $this->project->await('the worker has ended', fn () => !$worker->isRunning());
    }

    private function secondsOfLease(): int
    {
        return strtotime($this->jobs('reserved')[0]['lease_ends_at']) - time();
    }
}
