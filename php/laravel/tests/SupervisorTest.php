<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Journey;
use App\Ledger;
use App\Step;
use App\UniqueStep;
use Illuminate\Bus\UniqueLock;
use Illuminate\Queue\Middleware\WithoutOverlapping;
use Illuminate\Support\Facades\Queue;
use PDO;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Laravel\Tests\Support\Workers;
use Pogod\Remote\Tray;
use Pogod\Tests\Server;
use Pogod\Tests\Support\PlainPhp;
use Symfony\Component\Process\Process;

/** queue:work under "pogod work". */
final class SupervisorTest extends TestCase
{
    /** A node calls no job overdue in its first 25 seconds. With this time-out, none is so before. */
    private const TIMEOUT = 15;

    public function testJobThatHangsInAQueryIsEndedWithAndWithoutPcntl(): void
    {
        $this->serveRemote();
        $holder = new PDO("sqlite:{$this->project->dir}/storage/busy.sqlite");
        $holder->exec('begin immediate');

        $hang = static function (Journey $job): void {
            Ledger::add($job->queue, (string) microtime(true));
            if ($job->attempts() === 1) {
                (new PDO('sqlite:storage/busy.sqlite', options: [PDO::ATTR_TIMEOUT => 3600]))->exec('begin immediate');
            }
        };
        foreach (['with' => PlainPhp::command(), 'without' => $this->phpWithoutPcntl()] as $queue => $php) {
            dispatch((new Journey($hang, tries: 2, timeout: self::TIMEOUT))->onQueue($queue));
            dispatch((new Journey($hang, tries: 1, timeout: self::TIMEOUT))->onQueue("last-$queue"));
            $this->supervise("--processes 2 -- $php artisan queue:work --queue=$queue,last-$queue --sleep=1");
        }
        $this->project->await('only the jobs of failed() are left', fn () => Queue::size('mourners') === 2
            && Queue::totalSize() === 2);

        foreach (['with', 'without'] as $queue) {
            [$first, $second] = Ledger::of($queue);
            $this->assertEqualsWithDelta(self::TIMEOUT + 10, $second - $first, 10, $queue);
            $this->assertCount(1, Ledger::of("last-$queue"));
            $this->assertStringContainsString('timed out after 15s', json_encode($this->jobs('failed', "last-$queue")));
        }
        $this->assertSame(array_fill(0, 2, 'MaxAttemptsExceededException'), Ledger::of('failed'));
    }

    public function testJobOfAKilledProcessRunsAgainAtOnce(): void
    {
        $this->serveRemote();
        $job = new Journey(static function (Journey $job): void {
            Ledger::add('began', (string) microtime(true));
            if ($job->attempts() === 1) {
                posix_kill(getmypid(), SIGKILL);
            }
        }, tries: 2, timeout: 3600);
        dispatch($job->through([new WithoutOverlapping('key')]));

        $this->supervise('-- ' . PlainPhp::command() . ' artisan queue:work');
        $this->awaitEmptyQueues();

        $this->assertSame([], $this->jobs('failed'));
        [$first, $second] = Ledger::of('began');
        $this->assertLessThan(3, $second - $first);
    }

    public function testWorkAheadKeepsEachOutcome(): void
    {
        $this->serveRemote();
        $look = new Journey(static fn () => Ledger::add('tray', Tray::ofProcess()->isOpen() ? 'open' : 'closed'));
        $plans = ['throw succeed', 'release succeed', 'crash succeed', 'exit succeed', 'delete', 'fail'];
        foreach ($plans as $plan) {
            $jobs = [...array_fill(0, 60, new Step('short')), $look, new Step($plan, $plan, tries: 2)];
            Queue::bulk($jobs, queue: 'low');
        }
        dispatch((new Step('link'))->onQueue('low')->chain([(new Step('link'))->onQueue('high')]));

        $php = PlainPhp::command();
        $supervisor = $this->supervise("--work-ahead -- $php artisan queue:work --queue=high,low");
        $this->project->await('all have ended', fn () => Queue::totalSize() === 0);
        $this->project->await('a tray was open', function () use ($look): bool {
            $wasOpen = in_array('open', Ledger::of('tray'), true);
            if (!$wasOpen && Queue::totalSize() === 0) { // on a busy machine, a tray rests for many jobs at a time
                Queue::bulk(array_fill(0, 200, $look), queue: 'low');
            }

            return $wasOpen;
        });
        $supervisor->stop();

        $this->assertSame([360, 2], [count(Ledger::of('short')), count(Ledger::of('link'))]);
        foreach (array_slice($plans, 0, -1) as $plan) {
            $this->assertSame(explode(' ', $plan), Ledger::of($plan));
        }
        $this->assertCount(1, $this->jobs('failed', 'low'));
    }

    public function testJobWithoutATimeoutStaysWithItsWorkerForAsLongAsThatLives(): void
    {
        $this->serveRemote();
        $seconds = (int) (getenv('JOB_SECONDS') ?: 100);
        $long = static function (Journey $job) use ($seconds): void {
            Ledger::add($job->queue, 'began');
            sleep($seconds);
            Ledger::add($job->queue, 'ended');
        };
        $killed = static function (Journey $job): void {
            Ledger::add($job->queue, (string) time());
            if ($job->attempts() === 1) {
                sleep(12);
                posix_kill(getmypid(), SIGKILL);
            }
        };

        $this->project->write('loop.sh', 'while "$@"; do :; done; sleep 3600');
        $starts = ['alone' => '', 'supervised' => 'pogod work -- ', 'wrapped' => 'pogod work -- sh loop.sh '];
        $ways = [];
        foreach (['with' => PlainPhp::command(), 'without' => $this->phpWithoutPcntl()] as $pcntl => $php) {
            foreach ($starts as $how => $supervisor) {
                $ways[] = $way = "$how-$pcntl";
                dispatch((new Journey($long, tries: 2))->onQueue("long-$way"));
                dispatch((new Journey($killed, tries: 2, timeout: 0))->onQueue("killed-$way"));
                foreach (range(1, 3) as $_) {
                    $queues = "long-$way,killed-$way";
                    $this->project->start("$supervisor$php artisan queue:work --timeout=0 --queue=$queues");
                }
            }
        }
        sleep($seconds);
        $this->project->await('all are done', fn () => Queue::totalSize() === 0);

        foreach ($ways as $way) {
            $this->assertSame(['began', 'ended'], Ledger::of("long-$way"), $way);
            [$first, $second] = Ledger::of("killed-$way");
            $this->assertLessThan(12 + 60, $second - $first, $way);
        }
    }

    public function testLackOfMemoryIsTheReasonOfTheFailure(): void
    {
        $this->serveRemote();
        dispatch(new Journey(static function (): void {
            ini_set('memory_limit', '64M');
            for ($all = []; true;) {
                $all[] = str_repeat('x', 1 << 20);
            }
        }, tries: 1));

        $this->supervise('-- ' . PlainPhp::command() . ' artisan queue:work');
        $this->project->await('the job has failed', fn () => $this->jobs('failed'));

        $this->assertStringContainsString('Allowed memory', $this->server->run('pogod queue reasons default'));
    }

    /** The node knows of neither job when the supervisor is told to stop. */
    #[TestWith([true])]
    #[TestWith([false])]
    public function testSigtermSparesAJobThatHasDeletedItselfOrBeginsBeforeAnOutage(bool $deletes): void
    {
        $this->serveRemote();
        $supervisor = $this->supervise("-- {$this->phpWithoutPcntl()} artisan queue:work");
        dispatch(new Step('first'));
        $this->awaitEmptyQueues();
        usleep(1_200_000); // a beat has seen it idle

        $supervisor->signal(SIGSTOP);
        dispatch(new Journey(static function (Journey $job) use ($deletes): void {
            if ($deletes) {
                $job->delete();
            }
            Ledger::add('job', 'began');
            sleep(6);
            Ledger::add('job', 'ended');
        }));
        $this->project->await('the job runs', fn () => Ledger::of('job'));
        if (!$deletes) {
            $this->server->kill();
        }
        $supervisor->signal(SIGCONT);
        $supervisor->signal(SIGTERM);

        $this->project->await('one has ended', fn () => count(Ledger::of('job')) > 1 || !$supervisor->isRunning());
        $this->assertSame(['began', 'ended'], Ledger::of('job'));
    }

    public function testOnlyAProcessThatHangsIsReplaced(): void
    {
        $this->serveRemote(tables: "[queue.limited]\nrate = '1/1h'\n");
        $this->project->write('hang.php', '<?php if (@unlink("hang")) sleep(3600);');
        $this->project->write('pogod-work.toml', "[supervisor]\nhang_timeout = '4s'\n");
        foreach (['hangs' => '-d auto_prepend_file=hang.php', 'limited' => '', 'paused' => ''] as $queue => $flags) {
            $command = json_encode(PlainPhp::command() . " $flags artisan queue:work --sleep=1 --queue=$queue"
                . ($queue === 'hangs' ? ' --max-jobs=1' : ''), JSON_UNESCAPED_SLASHES);
            $table = "[[worker]]\nname = '$queue'\nqueues = ['$queue']\ncommand = $command\n";
            $this->project->write('pogod-work.toml', $this->project->read('pogod-work.toml') . $table);
        }
        Queue::bulk([new Step('limited'), new Step('limited')], queue: 'limited');
        $pause = new Journey(static fn () => posix_kill(getmypid(), SIGUSR2));
        Queue::bulk([$pause, new Step('paused')], queue: 'paused');
        Queue::bulk([new Journey(static fn () => [sleep(2), touch('hang')]), new Step('hangs')], queue: 'hangs');

        $this->supervise('');
        $this->project->await('the job behind the hang has run', fn () => Ledger::of('hangs'));

        $log = $this->project->read('storage/logs/processes.log');
        preg_match_all('/hangs outside a job.* worker=(\w+)/', $log, $replaced);
        $this->assertSame([['hangs'], ['succeed'], []], [$replaced[1], Ledger::of('limited'), Ledger::of('paused')]);
    }

    public function testKillOnTheLastTryFailsTheJobOnANode(): void
    {
        $this->serve(1);

        $this->assertKillFails(new UniqueStep('job', 'crash', tries: 1));
    }

    public function testKillOnTheLastTryFailsTheJobByItsDeadLetter(): void
    {
        $this->serveRemote("failed_to = 'failures'\n");
        $this->supervise('-- ' . PlainPhp::command() . ' artisan queue:work --queue=failures,default');

        $this->assertKillFails(new UniqueStep('job', 'crash', tries: 1));
    }

    public function testKillOnTheOnlyTryOfTheWorkerFailsTheJob(): void
    {
        $this->serveRemote();
        $this->supervise('-- ' . PlainPhp::command() . ' artisan queue:work');

        $this->assertKillFails(new UniqueStep('job', 'crash'));
    }

    public function testKillOnTheLastTryFailsTheJobWithoutADeadLetter(): void
    {
        $this->serveRemote();
        $this->supervise('-- ' . PlainPhp::command() . ' artisan queue:work');

        $this->assertKillFails(new UniqueStep('job', 'crash', tries: 1));
    }

    public function testCancelledJobEnds(): void
    {
        $this->serveRemote();
        $job = (new Step('job', 'hang', tries: 3, timeout: 3600))->through([$lock = new WithoutOverlapping('key')]);
        Queue::push($job);
        Queue::push(new Step('next'));
        $this->supervise('-- ' . PlainPhp::command() . ' artisan queue:work');
        $this->project->await('the job runs', fn () => Ledger::of('job'));

        $this->server->run("pogod queue delete default {$this->jobs('reserved')[0]['id']}");
        $this->awaitEmptyQueues();

        $this->assertSame([['hang'], ['succeed']], [Ledger::of('job'), Ledger::of('next')]);
        $this->assertFalse(cache()->lock($lock->getLockKey($job))->isLocked());
    }

    #[TestWith([true])]
    #[TestWith([false])]
    public function testSigtermLetsTheJobFinishAndBeginsNoOther(bool $hasPcntl): void
    {
        $this->serveRemote();
        Queue::bulk([new Step('job', 'wait', timeout: 3600), new Step('next')]);
        $php = $hasPcntl ? PlainPhp::command() : $this->phpWithoutPcntl();
        $supervisor = $this->supervise("-- $php artisan queue:work --tries=2");
        $this->project->await('the job runs', fn () => Ledger::of('job'));

        $supervisor->signal(SIGTERM);
        $this->server->awaitStoppingProcess();
        Ledger::add('gate', 'open');
        $this->project->await('the supervisor has ended', fn () => !$supervisor->isRunning());

        $this->assertSame([0, 1], [$supervisor->getExitCode(), Queue::size()]);
        $this->assertSame([[], [0]], [Ledger::of('next'), array_column($this->jobs('ready'), 'attempts')]);
        $this->assertStringNotContainsString('pcntl', $this->project->read('storage/logs/processes.log'));
    }

    /** A shell says in PWD that it has followed the link. systemd does not. */
    #[TestWith(['-C site/current PWD="$PWD/site/current"'])]
    #[TestWith(['-C site/current -u PWD'])]
    public function testRestartRunsTheNewRelease(string $where): void
    {
        $this->serveRemote();
        foreach (['site/releases/1', 'site/releases/2'] as $release) {
            $this->project->run("mkdir -p $release && cp -a .env app artisan bootstrap config routes vendor $release");
            $this->project->run("ln -s ../../../storage $release");
        }
        $this->project->run('ln -s releases/1 site/current');
        $sign = new Journey(static fn () => Ledger::add('releases', basename(base_path())));

        $this->project->start("env $where pogod work -- " . PlainPhp::command() . ' artisan queue:work --sleep=0.1');
        dispatch($sign);
        $this->awaitEmptyQueues();
        $this->project->run('ln -s releases/2 site/next && mv -T site/next site/current');
        $this->project->run(PlainPhp::command() . ' site/current/artisan queue:restart');
        $workers = fn (): string => $this->server->run('pogod queue workers --json');
        $this->project->await('the worker is replaced', fn () => str_contains($workers(), 'releases/2'));
        dispatch($sign);
        $this->awaitEmptyQueues();

        $this->assertSame(['1', '2'], Ledger::of('releases'));
    }

    private function assertKillFails(UniqueStep $job): void
    {
        dispatch($job);
        [$failed] = $this->project->await('the job has failed', fn () => $this->jobs('failed'));
        $this->awaitEmptyQueues();

        $this->assertSame(['crash', 'MaxAttemptsExceededException'], Ledger::of('job'));
        $this->assertStringContainsString('SIGKILL', $failed['history'][0]['reason']);
        $this->assertTrue(app(UniqueLock::class)->acquire($job));
    }

    /** @param string $keys for [queue] */
    private function serveRemote(string $keys = '', string $tables = ''): void
    {
        $this->project = Project::remote();
        $this->project->replace('pogod.toml', "[queue]\n", "$tables\n[queue]\n$keys");
        $this->server = (new Server($this->project))->start()->connect();
        Workers::setUrl($this->project, Workers::urlOf($this->server));
        $this->project->boot();
    }

    private function supervise(string $arguments): Process
    {
        return $this->project->start("pogod work $arguments");
    }

    /** Debian's PHP has pcntl built in. Laravel's worker asks for it without a namespace, so PHP looks here first. */
    private function phpWithoutPcntl(): string
    {
        $this->project->write('no-pcntl.php', '<?php namespace Illuminate\Queue;
            function extension_loaded($name) { return $name !== "pcntl" && \extension_loaded($name); }');
        $functions = implode(',', get_extension_funcs('pcntl'));

        return PlainPhp::command() . " -d auto_prepend_file=no-pcntl.php -d disable_functions=$functions";
    }
}
