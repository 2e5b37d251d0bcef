<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests;

use PHPUnit\Framework\Attributes\Group;
use Pogod\Symfony\Tests\Support\Project;
use Pogod\Symfony\Tests\Support\RemoteWorkers;
use Pogod\Symfony\Tests\Support\TestCase;

/** Handlers that do not return, and how a worker ends. */
#[Group('jobs')]
final class WorkerTest extends TestCase
{
    private const HASTY = '[new Symfony\Component\Messenger\Stamp\TransportNamesStamp("hasty")]';

    public function testUnfinishedMessagesGoToTheFailureTransport(): void
    {
        $this->serve(2);
        $this->project->evaluate('foreach (["crash", "exit", "swell"] as $s) $bus->dispatch(new App\Task($s, [$s]));
            $bus->dispatch(new App\Task("hang", ["hang"]), ' . self::HASTY . ');');

        $this->awaitJobs(4, 'ready', 'failed');
        $shown = $this->console('messenger:failed:show');
        $ends = RemoteWorkers::areUsed()
            ? ['Cannot redeclare', 'the script has ended']
            : ['PHP ended by SIGKILL', 'the script ended'];
        foreach ([...$ends, 'Allowed memory size', 'timed out after 1s'] as $why) {
            $this->assertStringContainsString($why, $shown);
        }
        $this->assertCount(3, $this->project->ledger('begin crash'));
        $this->assertStringNotContainsString('<html', $this->project->read('var/log/processes.log'));
    }

    public function testHandlerSeesNoRequest(): void
    {
        $this->serve();
        $this->project->evaluate('$bus->dispatch(new App\Task("a", ["look"]));');

        $this->awaitJobs(1, 'completed');
        $this->assertSame(['saw {"SCRIPT_NAME":"bin\/console"}'], $this->project->ledger('saw'));
    }

    public function testCommandGivesUpAMessageThatKillsIt(): void
    {
        $this->serve(0);
        $this->project->evaluate('$bus->dispatch(new App\Task("a", ["crash"]));');
        $command = 'console messenger:consume async --limit=1';
        $first = RemoteWorkers::areUsed() ? $command : 'POGO_WORKER=default pogod php queue-worker.php';
        $this->server->run("$first; for i in 1 2 3; do $command; done");

        $this->assertCount(3, $this->project->ledger('begin'));
        $this->assertCount(1, $this->jobs('ready', 'failed'));
    }

    public function testCommandThatWorksAheadKeepsEachOutcome(): void
    {
        if (RemoteWorkers::areUsed()) {
            $this->markTestSkipped('SupervisorTest has it for a remote worker.');
        }
        $this->serve(0);
        $tasks = array_map(fn (int $i) => $i % 100 ? "Task('short $i')" : "Task('look $i', ['notes'])", range(1, 400));
        array_splice($tasks, 150, 0, 'Task("a", ["throw", "ok"])');
        array_splice($tasks, 250, 0, 'Task("b", ["kill", "ok"])');
        $this->sendTo('async', ...$tasks);

        $command = 'POGOD_WORK_AHEAD=auto console messenger:consume async';
        $this->server->run("$command || true");
        $this->project->start("env $command", $this->server->env);
        $this->project->await('all are done', fn () => count($this->project->ledger('done')) === 396 + 2);
        $this->project->await('all have looked', fn () => count($this->project->ledger('tray')) === 4);

        $this->assertCount(400 + 4, $this->project->ledger('begin'));
        $this->assertContains('tray open', $this->project->ledger('tray'));
    }

    public function testCrashOfABatchFailsOnlyItsCause(): void
    {
        $this->serve();
        $this->project->evaluate('pogo_queue_pause("default");
            foreach (range(1, 25) as $i) $bus->dispatch(new App\Row("$i", [$i === 13 ? "crash" : "ok"]));
            pogo_queue_resume("default");');

        $this->awaitJobs(24, 'completed');
        $this->assertStringContainsString('"13"', json_decode($this->awaitJobs(1, 'failed')[0]['payload'])->php);
        $this->assertContains('batch of 10', $this->project->ledger());
    }

    public function testStuckBatchCostsItsProcess(): void
    {
        $this->serve(1, ["[queue]\n" => "[php]\nkill_grace = '1s'\n[queue]\n"]);
        $this->project->evaluate('$bus->dispatch(new App\Row("a", ["hang", "ok"]), ' . self::HASTY . ');');

        $this->assertSame('timed_out', $this->awaitJobs(1, 'completed', 'hasty')[0]['history'][0]['outcome']);
    }

    public function testStopFinishesTheMessageAndTheBatch(): void
    {
        $this->serve(RemoteWorkers::areUsed() ? 0 : 1);
        $this->project->evaluate('pogo_queue_pause("default");
            array_map($bus->dispatch(...), [new App\Row("a"), new App\Task("b", ["hang"]), new App\Task("c")]);
            pogo_queue_resume("default");');
        $remote = RemoteWorkers::areUsed() ? $this->project->start('console messenger:consume async') : null;
        $this->project->await('b runs', fn () => $this->project->ledger('begin b'));

        $stopped = ($remote ?? $this->server->process)->signal(15);
        $this->project->await('it drains', fn () => $remote
            || str_contains($this->project->read('var/log/processes.log'), 'waiting for job'));
        $this->project->write('var/mended', '');
        $this->assertSame(0, $stopped->wait());

        $remote ? $this->console('messenger:consume async --limit=1') : $this->server->start()->connect();
        $this->assertSame([1, 1, 1], array_column($this->awaitJobs(3, 'completed'), 'attempts'));
    }

    public function testStopWorkersBringsNewCode(): void
    {
        $this->serve(1, ['queues =' => "max_jobs = 2\nqueues ="]);
        $this->project->evaluate('foreach (range(1, 5) as $i) $bus->dispatch(new App\Row("$i"));
            $bus->dispatch(new App\Task("old"));');
        $this->assertSame([1], array_unique(array_column($this->awaitJobs(6, 'completed'), 'attempts')));

        $this->project->replace('src/Ledger.php', '"done ', '"finished ');
        $this->console('messenger:stop-workers');
        $this->project->await('the new code runs', function () {
            $this->project->evaluate('$bus->dispatch(new App\Task("new"));');

            return $this->project->ledger('finished new');
        });
    }

    public function testKeepaliveOutlastsTheTimeout(): void
    {
        if (!Project::hasSymfony7()) {
            $this->markTestSkipped('Symfony 6.4 has no keepalive.');
        }
        $this->serve(0);
        $this->project->evaluate('$bus->dispatch(new App\Task("a", ["hang"]), ' . self::HASTY . ');');
        $this->project->start('console messenger:consume hasty --keepalive=1');
        $this->project->await('a runs', fn () => $this->project->ledger('begin a'));

        // A later job with a longer time-out is the clock.
        pogo_queue_push_with('clock', '', ['timeout' => 2, 'max_attempts' => 1]);
        pogo_queue_reserve(['clock'], 60);
        $this->awaitJobs(1, 'failed', 'clock');

        $this->project->write('var/mended', '');
        $this->assertSame(1, $this->awaitJobs(1, 'completed', 'hasty')[0]['attempts']);
    }

    public function testLateAckOfTheCommandStillEndsTheMessage(): void
    {
        $this->serve(0);
        $this->project->evaluate('$bus->dispatch(new App\Task("a", ["hang"]), ' . self::HASTY . ');');
        $command = $this->project->start('console messenger:consume hasty --limit=1', RemoteWorkers::withoutPcntl());
        $this->project->await('it has timed out', fn () => $this->jobs('ready', 'hasty')[0]['history'] ?? null);

        $this->project->write('var/mended', '');
        $command->wait();
        $this->assertSame([], $this->jobs('ready', 'hasty'));
    }

    public function testWaitForARateLimiterIsNoTimeout(): void
    {
        $this->project = Project::installed();
        $this->project->write('config/packages/z.yaml', 'framework:
            messenger:
                transports:
                    hasty: {dsn: "pogod://hasty?redeliver_timeout=3", rate_limiter: l}
                    slow: {dsn: "pogod://slow", rate_limiter: hourly}
            rate_limiter:
                l: {policy: token_bucket, limit: 1, rate: {interval: 5 seconds}}
                hourly: {policy: sliding_window, limit: 1, interval: 1 hour}');
        $this->project->write('config/packages/y.yaml', 'services:
            limiters: {alias: messenger.rate_limiter_locator, public: true}
            hourly: {alias: limiter.hourly, public: true}');
        $this->project->run('rm -r var/cache');
        $this->serve();

        // The first is in a batch while the second waits.
        $this->project->evaluate('pogo_queue_pause("hasty");
            foreach ([new App\Row("a"), new App\Task("b")] as $m) $bus->dispatch($m, ' . self::HASTY . ');
            pogo_queue_resume("hasty");');

        // Others have reserved tokens first. No call shows a job's deadline, so this reads what the node is asked.
        [$wait, $asked, $code] = $this->project->evaluate('namespace Pogod\Native;
            function pogo_queue_touch($queue, $id, $seconds) {
                $GLOBALS["touch"] = [$seconds, \pogo_queue_touch($queue, $id, $seconds)];
                return $GLOBALS["touch"][1];
            }
            $transports->get("slow")->send(new \Symfony\Component\Messenger\Envelope(new \App\Task("c")));
            while (!$transports->get("slow")->get()) usleep(10_000);
            foreach (range(1, 4) as $other) $container->get("hourly")->create()->reserve();
            $reservation = $container->get("limiters")->get("slow")->create()->reserve();

            return [$reservation->getWaitDuration(), ...$GLOBALS["touch"]];');
        $this->assertGreaterThan(3600, $wait);
        $this->assertEqualsWithDelta($wait + 30, $asked, 30);
        $this->assertSame(1, $code);

        $this->assertSame([1, 1], array_column($this->awaitJobs(2, 'completed', 'hasty'), 'attempts'));
    }

    #[Group('local-only')]
    public function testQueueWithoutTransportIsNamed(): void
    {
        $this->project = Project::installed();
        $this->project->replace('pogod.toml', '"hasty"', '"mail"');
        (new \Pogod\Tests\Server($this->project))->startWithoutWaiting();

        $log = fn () => $this->project->read('var/log/processes.log');
        $this->project->await('it is said', fn () => str_contains($log(), 'has the DSN pogod://mail. Add one'));
        $this->assertStringNotContainsString('<html', $log());
    }
}
