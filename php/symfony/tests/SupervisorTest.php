<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests;

use PDO;
use PHPUnit\Framework\Attributes\Group;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Symfony\Tests\Support\Project;
use Pogod\Symfony\Tests\Support\RemoteWorkers;
use Pogod\Symfony\Tests\Support\TestCase;
use Symfony\Component\Process\Process;

/** messenger:consume under "pogod work". */
#[Group('remote-only')]
final class SupervisorTest extends TestCase
{
    protected function setUp(): void
    {
        $this->project = Project::installed('remote');
        $this->serve(0, ['backoff = []' => 'backoff = ["1s"]']); // as the first wait is by default
    }

    /** A node calls no job overdue in its first 25 seconds. With a time-out of 15, none is so before. */
    public function testHandlerThatHangsInAQueryIsEndedWithAndWithoutPcntl(): void
    {
        $this->project->replace('config/packages/remote.yaml', 'low?', 'low?redeliver_timeout=15&');
        $this->project->replace('config/packages/remote.yaml', 'redeliver_timeout=2', 'redeliver_timeout=15');
        $this->project->run('rm -r var/cache');
        $holder = new PDO("sqlite:{$this->project->dir}/var/busy.sqlite");
        $holder->exec('begin immediate');

        foreach (['low' => [], 'brief' => RemoteWorkers::withoutPcntl()] as $transport => $env) {
            $this->sendTo($transport, "Task('$transport', ['query', 'ok'])");
            $this->supervise($transport, $env);
        }
        $this->project->await('both hang', fn () => count($this->project->ledger('begin')) === 2);
        $began = microtime(true);
        $this->project->await('both are done', fn () => count($this->project->ledger('done')) === 2);

        $this->assertEqualsWithDelta(15 + 10, microtime(true) - $began, 10);
        foreach (['low', 'brief'] as $queue) {
            [$job] = $this->awaitJobs(1, 'completed', $queue);
            $this->assertStringContainsString('timed out after 15s', $job['history'][0]['reason']);
        }
    }

    public function testMessageOfAKilledProcessRunsAgainAtOnce(): void
    {
        $this->sendTo('async', 'Task("a", ["kill", "ok"])');
        $this->supervise('async');

        $this->project->await('it has begun', fn () => $this->project->ledger('begin a'));
        $killed = microtime(true);
        $this->project->await('it is done', fn () => $this->project->ledger('done a'));

        $this->assertLessThan(3, microtime(true) - $killed);
    }

    public function testWorkAheadKeepsEachOutcome(): void
    {
        $short = array_map(fn (int $i) => $i % 10 ? "Task('short $i')" : "Task('look $i', ['tray'])", range(1, 150));
        array_splice($short, 50, 0, 'Task("a", ["throw", "ok"])');
        array_splice($short, 100, 0, 'Task("b", ["kill", "ok"])');
        $this->sendTo('async', ...$short);

        $supervisor = $this->project->start('env ' . str_replace(' -- ', ' --work-ahead -- ', $this->command('async')));
        $this->project->await('all are done', fn () => count($this->project->ledger('done')) === 135 + 2);
        $this->project->await('all have looked', fn () => count($this->project->ledger('tray')) === 15);
        $this->awaitJobs(0, 'reserved');
        $supervisor->stop();

        $this->assertCount(150 + 4, $this->project->ledger('begin'));
        $this->assertContains('tray open', $this->project->ledger('tray'));
    }

    public function testKillsCountForMaxUnfinished(): void
    {
        $this->sendTo('hasty', 'Task("a", ["kill"])');
        $this->supervise('hasty');

        $this->awaitJobs(1, 'ready', 'failed');
        $this->assertCount(2, $this->project->ledger('begin a'));
        $this->assertStringContainsString('ended by SIGKILL', $this->console('messenger:failed:show'));
    }

    public function testCancelledMessageEnds(): void
    {
        $this->sendTo('async', 'Task("a", ["hang"])', 'Task("b")');
        $this->supervise('async');
        $this->project->await('a runs', fn () => $this->project->ledger('begin a'));

        $this->server->run("pogod queue delete default {$this->jobs('reserved')[0]['id']}");
        $this->awaitJobs(2, 'completed');

        $this->assertSame(['begin a', 'begin b', 'done b'], $this->project->ledger());
        $this->assertSame([[], [], []], [$this->jobs('ready'), $this->jobs('delayed'), $this->jobs('ready', 'failed')]);
    }

    #[TestWith([true])]
    #[TestWith([false])]
    public function testSigtermLetsTheMessageFinishAndBeginsNoOther(bool $hasPcntl): void
    {
        $this->sendTo('low', 'Task("a", ["hang"])', 'Task("b")');
        $supervisor = $this->supervise('low', $hasPcntl ? [] : RemoteWorkers::withoutPcntl());
        $this->project->await('a runs', fn () => $this->project->ledger('begin a'));

        $supervisor->signal(15);
        $this->server->awaitStoppingProcess();
        $this->project->write('var/mended', '');
        $this->project->await('the supervisor has ended', fn () => !$supervisor->isRunning());

        $this->assertSame([0, ['begin a', 'done a']], [$supervisor->getExitCode(), $this->project->ledger()]);
        $this->assertSame([1], array_column($this->jobs('completed', 'low'), 'attempts'));
        $this->assertSame([0], array_column($this->jobs('ready', 'low'), 'attempts'));
        $this->assertStringNotContainsString('pcntl', $this->project->read('var/log/processes.log'));
    }

    /** A shell says in PWD that it has followed the link. systemd does not. */
    #[TestWith(['-C site/current PWD="$PWD/site/current"'])]
    #[TestWith(['-C site/current -u PWD'])]
    public function testStopWorkersRunsTheNewRelease(string $where): void
    {
        foreach (['site/releases/1', 'site/releases/2'] as $release) {
            $this->project->run("mkdir -p $release && cp -a .env bin composer.* config src var vendor $release");
        }
        $this->project->run('ln -s releases/1 site/current');
        $ledger = fn (int $release): string => $this->project->read("site/releases/$release/var/ledger");

        $this->project->start("env $where {$this->command('async')}");
        $this->sendTo('async', 'Task("a")');
        $this->awaitJobs(1, 'completed');
        $this->project->run('ln -s releases/2 site/next && mv -T site/next site/current');
        $this->project->run('cd site/current && console messenger:stop-workers');
        $workers = fn (): string => $this->server->run('pogod queue workers --json');
        $this->project->await('the worker is replaced', fn () => str_contains($workers(), 'releases/2'));
        $this->sendTo('async', 'Task("b")');
        $this->awaitJobs(2, 'completed');

        $this->assertSame(["begin a\ndone a\n", "begin b\ndone b\n"], [$ledger(1), $ledger(2)]);
    }

    private function supervise(string $transport, array $env = []): Process
    {
        return $this->project->start("env {$this->command($transport)}", $env);
    }

    /** The arguments of env. */
    private function command(string $transport): string
    {
        return "{$this->project->read('var/remote.env')} pogod work -- console messenger:consume $transport";
    }
}
