<?php

declare(strict_types=1);

namespace Pogod\Tests;

use Pogod\Tests\Support\RemoteCoreTestCase;

/** Pogod\Worker on a PHP without the extension. */
final class RemoteCoreWorkerTest extends RemoteCoreTestCase
{
    public function testLostAnswersAndAKilledPollerSpendNoTry(): void
    {
        $this->serve();
        pogo_queue_push('orphan', 'orphan');
        $poller = $this->start('$poller->await(["orphan"], 20); $note("offered"); sleep(180);');
        $this->notes(1);
        $poller->signal(SIGKILL);

        pogo_queue_push_many('q', ['ack', 'release', 'fail', 'postpone', 'steps']);
        $posts = ['offers', 'accept', 'ack', 'release', 'fail', 'postpone', 'touch', 'steps', 'sleep', 'wait'];
        foreach (['GET-steps', 'POST-acquire', ...preg_filter('/^/', 'POST-', $posts)] as $call) {
            $this->dir->write("drop-$call", '');
        }
        $worker = $this->start('Worker::run(function (Job $job) use ($pogod, $note, &$seen) {
            $isFirst = !isset($seen[$job->job]);
            $seen[$job->job] = true;
            if ($job->payload === "steps") {
                $job->step("one", fn () => $note("step " . json_decode($pogod->push("children", "one"))->code));
                $job->sleep("nap", 0.01);
                $job->waitFor("never", 0.01);
                $job->step("two", fn () => $pogod->together(fn () => $pogod->pushMany("children", ["two"])));
                $note("lock " . json_decode($pogod->lockAcquire("l", "me", 0, ["tied" => true]))->code);
            }
            $settles = $isFirst && in_array($job->payload, ["release", "fail", "postpone"]);
            $note("$job->payload $job->attempts " . ($settles ? $job->{$job->payload}() : $job->touch()));
        });', ['POGOD_QUEUES' => ' q, orphan,']);

        $this->notes(11);
        $worker->signal(SIGTERM);
        $this->assertExits(0, $worker);
        $this->assertEqualsCanonicalizing([
            'offered', 'orphan 1 1', 'ack 1 1', 'release 1 1', 'release 2 1', 'fail 1 1', 'postpone 1 1',
            'postpone 1 1', 'step 1', 'lock 1', 'steps 1 1',
        ], $this->notes());
        $this->assertSame([], glob("{$this->dir->dir}/drop-*"));
        $this->assertSame(['one', 'two'], array_column($this->jobs('children'), 'payload'));
        $this->assertSame(['fail'], array_column($this->jobs('q', 'failed'), 'payload'));
        $this->assertSame([], [...$this->jobs('q'), ...$this->jobs('q', 'reserved'), ...$this->jobs('q', 'delayed')]);
        $this->assertFalse(json_decode(pogo_lock_get('l'))->ok);
    }

    public function testQueuesOfAPatternTakeTurnsAtItsPlaceInTheList(): void
    {
        $this->serve();
        foreach (['t-a' => 3, 't-b' => 2, 't-last' => 1, 'first' => 1, 'other' => 1] as $queue => $jobs) {
            pogo_queue_push_many($queue, array_fill(0, $jobs, 'job'));
        }
        $this->start('Worker::run(fn (Job $job) => $note("$job->queue $job->attempts"), "first,t-*,t-last");');

        $this->assertSame(['first 1', 't-a 1', 't-b 1', 't-a 1', 't-b 1', 't-a 1', 't-last 1'], $this->notes(7));
        $this->assertSame(0, $this->seen('POST-decline'));
        $this->assertLessThan(7, $this->seen('POST-accept'), 'No ack has accepted a job.');
    }

    public function testJobThatAnAckHasAcceptedOutlastsALostAnswerAndAStop(): void
    {
        $this->serve();
        pogo_queue_push_many('default', array_map(strval(...), range(1, 8)));

        // The signal comes while the ack of job 6 is repeated.
        $worker = $this->start('Worker::run(function (Job $job) use ($note) {
            $note("$job->payload $job->attempts");
            $job->payload === "3" && touch("drop-POST-ack");
            $job->payload === "6" && touch("deny-POST-ack");
        });');
        $this->dir->await('it repeats the ack', fn () => $this->seen('POST-ack') > 8);
        $worker->signal(SIGTERM);
        $this->dir->write('drop-POST-release', '');
        unlink("{$this->dir->dir}/deny-POST-ack");

        $this->assertExits(0, $worker);
        $this->assertSame(['1 1', '2 1', '3 1', '4 1', '5 1', '6 1'], $this->notes());
        $this->assertSame([7 => 0, 8 => 0], array_column($this->jobs('default'), 'attempts', 'payload'));
    }

    /** Without its token, a call fails at once as it would after a minute of outage. */
    public function testWorkerThatStopsWaitsUntilItsNextJobIsBack(): void
    {
        $this->serve();
        $this->dir->write('token', self::TOKEN);
        pogo_queue_push_many('q', array_fill(0, 20, 'job'));

        $worker = $this->start('$poller->enter(new Pogod\Remote\Loop(["q"], fn () => false));
            do {
                $poller->take("q")->attempt->end(Outcome::done());
            } while (json_decode($pogod->status("q"))->queues[0]->reserved === 0);
            $poller->giveUpWhen(fn () => true);
            rename("token", "away");
            $poller->leave();', ['POGOD_TOKEN' => '', 'POGOD_TOKEN_FILE' => 'token']);
        $this->dir->await('it waits', fn () => str_contains($this->dir->read('processes.log'), 'waits for a node'));
        rename("{$this->dir->dir}/away", "{$this->dir->dir}/token");

        $this->assertExits(0, $worker);
        $this->assertSame([], $this->jobs('q', 'reserved'));
        $this->assertStringNotContainsString('may time out', $this->dir->read('processes.log'));
    }

    public function testWaitForALockEndsAtTheTimeOut(): void
    {
        $this->serve();
        pogo_lock_acquire('l', 'another');
        pogo_queue_push_with('default', 'job', ['max_attempts' => 1, 'timeout' => 1]);

        $this->start('Worker::run(fn () => $pogod->lockAcquire("l", "me", 0, ["wait" => 600]));');
        $this->dir->await('it takes the job', fn () => $this->seen('POST-accept'));
        $start = time();
        $this->dir->await('the job has failed', fn () => $this->jobs('default', 'failed'));

        $this->assertLessThan(18, time() - $start); // a whole request lasts 20 s
        $this->assertStringContainsString('timed out after 1s', $this->dir->read('processes.log'));
    }

    public function testForkedChildLeavesTheJobToItsParent(): void
    {
        $this->serve();
        pogo_queue_push_many('default', ['throws', 'returns']);
        $this->start('Worker::run(function (Job $job) use ($note) {
            if (pcntl_fork() === 0) {
                return $job->payload === "throws" ? throw new DomainException() : null;
            }
            pcntl_wait($status);
            $note("$job->payload $job->attempts " . $job->touch());
        });');

        $this->assertSame(['throws 1 1', 'returns 1 1'], $this->notes(2));
    }

    public function testGoesOnAfterAnExceptionAndATimeOut(): void
    {
        $this->serve();
        pogo_queue_push_with('default', 'throws', ['max_attempts' => 1]);
        pogo_queue_push_with('default', 'endless', ['max_attempts' => 1, 'timeout' => 1]);
        pogo_queue_push('default', 'last');

        $worker = $this->start('Worker::run(function (Job $job) use ($note) {
            while ($job->payload === "endless") {
                $job->attempt()->lease->steps(); // each call suspends the alarm
                usleep(20_000);
            }
            $job->payload === "throws" ? throw new DomainException("no \xff") : $note($job->payload);
        });');

        $this->assertSame(['last'], $this->notes(1));
        $reasons = array_column($this->jobs('default', 'failed'), 'reason', 'payload');
        $this->assertStringContainsString("DomainException: no \u{FFFD} in ", $reasons['throws']);
        $this->assertStringContainsString('timed out after 1s', $reasons['endless']);

        $waits = fn (): int => preg_match('/ack\n.*offers\n/', $this->dir->read('proxy.log'));
        $this->dir->await('the worker waits in a long poll', $waits);
        $start = time();
        $worker->signal(SIGTERM);
        $this->assertExits(0, $worker);
        $this->assertLessThan(15, time() - $start);
    }

    /** pcntl_sigwaitinfo() takes a signal away, as a call that throws does. */
    public function testLostAlarmIsMadeUpForByAProcessThatIsNoChild(): void
    {
        $this->serve();
        pogo_queue_push_with('default', 'job', ['max_attempts' => 1, 'timeout' => 1]);

        $worker = $this->start('
            Worker::run(function () {
                pcntl_sigprocmask(SIG_BLOCK, [SIGALRM]);
                pcntl_sigwaitinfo([SIGALRM]);
                pcntl_sigprocmask(SIG_UNBLOCK, [SIGALRM]);
                sleep(30);
            });
            $note(pcntl_wait($status, WNOHANG));');
        $this->dir->await('the job has failed', fn () => $this->jobs('default', 'failed'));
        $worker->signal(SIGTERM);

        $this->assertSame([-1], $this->notes(1));
        $this->assertStringContainsString('timed out after 1s', $this->dir->read('processes.log'));
    }

    public function testFinishesItsJobAfterSigquit(): void
    {
        $this->serve();
        pogo_queue_push_many('default', ['first', 'second']);

        $this->evaluate('Worker::run(fn () => posix_kill(getmypid(), SIGQUIT));');

        $this->assertSame(['second'], array_column($this->jobs('default'), 'payload'));
        $this->assertSame([], $this->jobs('default', 'reserved'));
    }

    public function testJobOutlivesItsNode(): void
    {
        $this->serve();
        $id = json_decode(pogo_queue_push('q', 'job'))->id;
        $this->start('Worker::run(function (Job $job) use ($pogod, $note) {
            $note($job->attempts);
            while (!file_exists("killed")) {
                usleep(5_000);
            }
            $note("goes on");
            $note(json_decode($pogod->push("children", "a"))->code, json_decode($pogod->kvIncrement("n"))->count);
        }, ["q"]);', ['POGOD_URL' => $this->url]);

        $this->notes(1);
        $this->server->kill();
        $this->dir->write('killed', '');
        $this->notes(2);
        $this->startNode();

        $this->dir->await('the job is done', fn () => $this->jobs('q', 'reserved') === []);
        $this->assertSame([1, 'goes on', 1, 1], $this->notes(4));
        $this->assertSame([$id], array_column(array_column($this->jobs('children'), 'origin'), 'id'));
    }

    public function testExitAndFatalErrorReleaseAtOnceAlsoWithoutPcntl(): void
    {
        $this->serve("[queue.q]\nmax_crashes = 1");
        $flags = '-d memory_limit=16M -d disable_functions=' . implode(',', get_extension_funcs('pcntl'));
        $ends = [
            'without settling' => 'register_shutdown_function(fn () => exit(255)); exit;',
            'Allowed memory size' => 'for ($all = []; true; $all = [$all, random_bytes(50)]);',
        ];

        foreach ($ends as $reason => $code) {
            pogo_queue_push_with('q', $reason, ['timeout' => 3600]);
            $this->evaluate("Worker::run(function () { $code }, 'q');", exit: 255, flags: $flags);
            $reasons = array_column($this->jobs('q', 'failed'), 'reason', 'payload');
            $this->assertStringContainsString($reason, $reasons[$reason]);
        }
        $this->assertSame(2, substr_count($this->dir->read('processes.log'), 'lacks the extension pcntl'));
    }

    public function testMistakesEndItWithAClearError(): void
    {
        $this->serve();
        $mistakes = [
            'POGOD_TOKEN must' => ['POGOD_TOKEN' => 'no', 'POGOD_URL' => "$this->url http://{$this->server->host}:1"],
            'POGOD_URL must lead to' => ['POGOD_URL' => "$this->url/without-the-route"],
            'POGOD_URL must be like' => ['POGOD_URL' => "$this->url, {$this->server->host}"],
            'POGOD_WORKER_NAME must' => ['POGOD_WORKER_NAME' => "a\nb"],
            '1 to 64 queues' => ['POGOD_QUEUES' => ','],
        ];

        foreach ($mistakes as $says => $env) {
            $code = 'try { Worker::run(fn () => null); } catch (Throwable $e) { $note($e->getMessage()); }';
            $this->assertStringContainsString($says, $this->evaluate($code, $env)[0]);
        }
    }
}
