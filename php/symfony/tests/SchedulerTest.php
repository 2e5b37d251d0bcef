<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests;

use Pogod\Symfony\Tests\Support\Project;
use Pogod\Symfony\Tests\Support\TestCase;
use Pogod\Tests\Seed;
use Pogod\Tests\Server;

final class SchedulerTest extends TestCase
{
    /** What `pogod init` of the first release with the bundle has written, but quicker. */
    private const OLD_FILE = <<<'TOML'
        [[schedule]]
        name = "symfony"
        every = "1s"
        command = "exec php -d memory_limit=128M bin/console pogod:schedule --every=1 ticks"
        overlap = "queue"

        TOML;

    public function testSchedulesRunAsUnderMessengerConsume(): void
    {
        $this->project = Project::installed('scheduler');
        $this->runOnce('php compare.php');

        $results = json_decode($this->project->read('var/compared'), true);
        $this->assertGreaterThan(40, count($results ?? []), $this->project->read('var/log/processes.log'));
        foreach ($results as $name => [$theirs, $ours]) {
            $this->assertNotEmpty($theirs, $name);
            $this->assertSame($theirs, $ours, $name);
        }
    }

    /** SCHEDULER_FAULTS=30 makes it longer. All but the first fault come at any moment, and some are freezes. */
    public function testNoTimeRunsTwiceWhenNodesAreLost(): void
    {
        $this->project = Project::installed('scheduler');
        $toml = file_get_contents(__DIR__ . '/../../../server/cli/scaffold/files/symfony-scheduler.toml');
        $this->project->write('pogod.toml', strtr($toml, ['10s' => '1s', 'pogod:schedule' => 'pogod:schedule ticks']));
        $nodes = array_combine(['.pogod', '.second', '.third'], $this->serveCluster());
        $this->awaitTick();

        $hung = $this->hang();
        $lost = $nodes[$this->lastBoot()['data']];
        $lost->kill();
        $this->awaitTick();

        $random = Seed::randomizer();
        $faults = (int) (getenv('SCHEDULER_FAULTS') ?: 1);
        for ($fault = 1; $fault < $faults; $fault++) {
            $lost->process->isRunning() || $lost->start();
            $this->awaitTick();
            $this->awaitTick();
            usleep($random->getInt(0, 1) * $random->getInt(0, 1_000_000));

            ['pid' => $pid, 'data' => $data] = $this->lastBoot();
            $lost = $nodes[$data];
            $frozen = [[], [$lost->process->getPid()], [$lost->process->getPid(), $pid]][$fault % 3];
            $frozen ? $this->project->run('kill -STOP ' . implode(' ', $frozen) . '; :') : $lost->kill();
            $this->project->await('another takes over', fn () => $this->lastBoot()['pid'] !== $pid);
            $frozen && $this->project->run('kill -CONT ' . implode(' ', $frozen) . '; :');
            $this->awaitTick();
        }

        $begun = $this->seconds('begin');
        $this->assertSame(array_unique($begun), $begun);
        $this->assertNotContains($hung, $this->seconds('done'));
        $this->assertLessThan($faults, count(array_diff(range(min($begun), max($begun)), $begun)));

        foreach (array_filter($nodes, fn (Server $node) => $node->process->isRunning()) as $node) {
            $failed = fn () => json_decode($node->run('pogod cron tasks --json'), true)['tasks'][0]['failed'];
            $this->project->await('each node shows the run that was cut off', $failed);
        }
    }

    public function testOneProcessStaysUntilThereIsAReasonToEnd(): void
    {
        $this->project = Project::installed('scheduler');
        $this->project->write('pogod.toml', self::OLD_FILE);
        $this->serveSchedule();
        $this->project->await('a slot waits', fn () => in_array('waiting', $this->outcomes(), true));
        $this->awaitTick();
        $this->assertCount(1, $this->boots());

        $reasons = ['pogod php reload', 'pogod php bin/console messenger:stop-workers', 'touch var/leak'];
        foreach ($reasons as $ended => $reason) {
            $this->server->run($reason);
            $this->project->await("$reason ends it", fn () => count($this->boots()) === $ended + 2);
            $this->awaitTick();
        }

        $this->server->run('pogod cron pause symfony');
        $this->project->await('all runs end', fn () => array_unique($this->outcomes()) === ['ok']);
        $boots = count($this->boots());
        $this->server->run('pogod cron run symfony');
        $this->project->await('that run ends', fn () => array_unique($this->outcomes()) === ['ok']);
        $this->assertCount($boots + 1, $this->boots());

        $this->server->run('pogod cron resume symfony');
        $this->awaitTick();
        $this->server->run('pogod queue pause schedule/symfony');
        $this->project->await('no run is left', fn () => !in_array('running', $this->outcomes(), true));

        // The node would wait an hour for a run that does not end.
        $this->server->run('pogod queue resume schedule/symfony');
        $this->awaitTick();
        $this->server->process->signal(15);
        $this->project->await('the node has ended', fn () => !$this->server->process->isRunning());

        $begun = $this->seconds('begin');
        $this->assertSame(range($begun[0], end($begun)), $begun);
        $this->assertSame($begun, $this->seconds('done'));
    }

    public function testTimeOutIsForOneMessage(): void
    {
        $this->project = Project::installed('scheduler');
        $this->project->write('pogod.toml', self::OLD_FILE . "timeout = '2s'\nat_most_once = false");
        $this->serveSchedule();
        $since = [];
        $this->project->await('a process outlives the time-out', function () use (&$since) {
            $last = max([0, ...$this->seconds('done')]);

            return $last > 0 && $last - ($since[count($this->boots())] ??= time()) > 2;
        });

        // Only the long run waits for the time-out to kill it.
        $hung = $this->hang();
        $pid = explode(' in ', $this->project->ledger('hangs')[0])[1];
        getenv('SCHEDULER_FAULTS') || $this->project->run("kill -KILL $pid; :");
        $this->project->await('it starts again', fn () => in_array($hung, $this->seconds('done'), true));
        $this->assertContains('failed', $this->outcomes());
        $this->project->await('the schedule is failing no more', fn () => in_array('ok', $this->outcomes(), true));
    }

    public function testProcessThatWakesAfterATakeOverChangesNothing(): void
    {
        $this->project = Project::installed('scheduler');
        $this->serve(0);

        $seen = $this->project->evaluate(<<<'PHP'
            $folder = new Pogod\Symfony\Lock\Folder(new Pogod\Client(), 'test');
            [$frozen, $successor] = array_map(fn () => new Pogod\Symfony\Scheduler\Record($folder, 'a'), [1, 2]);
            $try = function (Closure $call) {
                try {
                    return $call() ?? 'ok';
                } catch (RuntimeException $e) {
                    return strtok($e->getMessage(), ' ');
                }
            };
            $frozen->take();
            $frozen->save(['at' => 1]);
            $late = $folder->store()->get('a');
            $seen = [$successor->take()['at'], $try($frozen->confirm(...))];

            $successor->save(['at' => 2]);
            $seen[] = $try(fn () => $frozen->save(['at' => 3]));

            $folder->store()->set('a', $late); // it had passed its check when it froze
            $seen[] = $try(fn () => $successor->save(['at' => 4]));

            return [...$seen, $try($successor->confirm(...)), $frozen->take()['at']];
            PHP);

        $this->assertSame([1, 'Another', 'Another', 'ok', 'ok', 4], $seen);
    }

    public function testProviderGoesOnAfterItsLastFinishedMessage(): void
    {
        $this->project = Project::installed('scheduler');
        $this->serve(0);
        array_map(fn ($time) => $this->runAt($time, 'invoices'), ['00:00', ...array_fill(0, 5, '01:00')]);

        $expected = ['begin 1', 'begin 2', 'begin 2', 'begin 3', 'begin 3', 'begin 3', 'begin 4'];
        $this->assertSame($expected, $this->project->ledger('begin'));
    }

    public function testStateOfTheFirstReleaseOpensAndShrinks(): void
    {
        $this->project = Project::installed('scheduler');
        $this->serve(0);
        $this->runAt('00:00', 'default');

        // That release has no turn and no triggers, and keeps the ids that a message had at earlier boots.
        $read = fn () => json_decode(json_decode(pogo_kv_get('symfony:schedule/default'))->value, true);
        $state = array_diff_key($read(), ['turn' => 0]);
        $state['messages'] = array_map(fn ($entry) => array_diff_key($entry, ['trigger' => 0]), $state['messages']);
        $state['messages'] += array_fill(0, 5000, reset($state['messages']) + ['missed' => $state['until']]);
        pogo_kv_clear('symfony:schedule/');
        pogo_kv_set('symfony:schedule/default', json_encode($state));

        $this->runAt('00:30', 'default');
        $this->assertCount(3, $this->project->ledger('done often'));
        $this->assertCount(2, $read()['messages']);
    }

    public function testProgressOutlivesProcessesAndTheNode(): void
    {
        $this->project = Project::installed('scheduler');
        $this->serve(0);
        foreach (['00:00', '00:10', '00:10', '01:00'] as $time) {
            $this->runAt($time, 'default');
        }
        $this->assertCount(6, $this->project->ledger('done often'));

        // After an outage come the last hour, and one of the times before it.
        $this->server->kill();
        $this->server->start()->connect();
        $this->runAt('09:05', 'default');
        $this->assertCount(6 + 7, $this->project->ledger('done often'));
        $this->assertCount(1, $this->project->ledger('done jitter'));
    }

    public function testMessageThatKillsItsProcessIsGivenUp(): void
    {
        $this->project = Project::installed('scheduler');
        $this->serve(0);
        $said = array_map(fn ($time) => $this->runAt($time, 'fatal'), ['00:00', ...array_fill(0, 5, '01:00')]);

        $expected = ['begin before', 'begin fatal', 'begin fatal', 'begin fatal', 'begin after'];
        $this->assertSame($expected, $this->project->ledger('begin'));
        $this->assertStringContainsString('schedule fatal (0 1 * * *) is skipped', $said[4]);
    }

    public function testScheduleWaitsForItsOwnLock(): void
    {
        $this->project = Project::installed('scheduler');
        $this->serve(0);
        $this->runAt('00:00:00', '');
        $this->runAt('00:00:01', '');
        flock($lock = fopen(glob("{$this->project->dir}/var/sf.ticks.*")[0], 'r'), LOCK_EX);
        $this->runAt('00:00:02', '');
        $this->assertCount(1, $this->project->ledger('done'));

        flock($lock, LOCK_UN);
        $this->assertSame('', $this->runAt('00:00:03', ''));
        $this->assertCount(3, $this->project->ledger('done'));
    }

    public function testWaitForTheLockIsCaughtUpLikeAnOutage(): void
    {
        $this->project = Project::installed('scheduler');

        // Somebody's own consumer has the lock for nine hours.
        $this->project->write('run', <<<'PHP'
            use Symfony\Component\{Lock, Scheduler};
            $store = new class extends Lock\Store\InMemoryStore {
                public function save(Lock\Key $key): void
                {
                    App\Trial::$clock->now()->format('G') >= 9 || throw new Lock\Exception\LockConflictedException();
                    parent::save($key);
                }
            };
            $make = fn () => (new Scheduler\Schedule())
                ->add(Scheduler\RecurringMessage::cron('25,55 * * * *', new App\Task('a')))
                ->lock((new Lock\LockFactory($store))->createLock('a'));

            return App\Trial::run('pogod:schedule trial', $make, [[0, 9 * 3600]], 300);
            PHP);
        $this->runOnce('php evaluate.php <run >var/runs');

        $runs = json_decode($this->project->read('var/runs'), true);
        $this->assertSame(['07:55', '08:25', '08:55'], array_map(fn (string $run) => substr($run, 12, 5), $runs));
    }

    public function testEachRecurringMessageIsAScheduledTask(): void
    {
        $this->project = Project::installed('scheduler');
        $yearly = new \DateTimeImmutable('first day of +6 months UTC'); // never about now
        $this->project->write('var/yearly', $yearly->format('0 0 1 n *'));
        $this->project->write('run', <<<'PHP'
            use Symfony\Component\{Console, Messenger, Scheduler, Scheduler\RecurringMessage as R};
            $mixed = fn () => [new App\Task('bad', ['throw']), new App\Task('good')];
            App\Trial::$schedule = (new Scheduler\Schedule())->add(
                R::every(1, new Scheduler\Trigger\CallbackMessageProvider($mixed, uniqid(), 'mixed')),
                R::every(1, new Messenger\Message\RedispatchMessage(new App\Task('sent'), 'async')),
                R::every(1, new Console\Messenger\RunCommandMessage('help list')),
                R::cron(file_get_contents('var/yearly'), new App\Task('yearly'), 'UTC'),
                R::every(1, new App\Task('last', ['crash'])),
            );
            (new Symfony\Bundle\FrameworkBundle\Console\Application($kernel))
                ->run(new Console\Input\StringInput('pogod:schedule trial'));
            PHP);
        $this->startRun('exec php evaluate.php <run');
        $this->project->await('it has crashed', fn () => $this->outcomes() === ['failed']);

        $show = fn (string $what) => $this->server->run("pogod cron tasks $what");
        $sum = fn (array $task) => "{$task['name']}: " . ($task['last_run']['outcome'] ?? $task['next_at']);
        $this->assertEqualsCanonicalizing([
            'mixed: failed',
            'App\Task via async: ok',
            'help list: ok',
            'App\Task: ' . $yearly->format('Y-m') . '-01T00:00:00Z',
            'App\Task: cut_off',
        ], array_map($sum, json_decode($show('--json'), true)['tasks']));

        $this->assertStringContainsString('RuntimeException: bad went wrong', $show('mixed'));
        $this->assertStringContainsString('Sent to async', $show('async'));
        $this->assertStringContainsString('lists all commands', $show('help'));
    }

    public function testCommandNeedsARunButNoSchedule(): void
    {
        $this->project = Project::installed();
        $command = 'pogod php bin/console pogod:schedule 2>&1';

        $this->assertSame('', $this->project->run($command, ['POGO_SCHEDULE' => 'symfony']));
        $this->assertStringContainsString('Only a [[schedule]]', $this->project->run("! $command"));
        $this->assertStringContainsString('--every must', $this->project->run("! $command --every=0"));
    }

    private function serveSchedule(): void
    {
        $this->project->write('pogod.toml', "node.shutdown_timeout = '1h'\n" . $this->project->read('pogod.toml'));
        $this->server = (new Server($this->project))->start()->connect();
    }

    /** Starts a node, and has it run the command as a run that may stay. */
    private function startRun(string $command): void
    {
        // Only an interval lets a run stay. Its slots count from 1970, and none may come today.
        $days = intdiv(time(), 86400) % 365 === 364 ? 364 : 365;
        $toml = "[[schedule]]\nname = 'symfony'\nevery = '{$days}d'\ncommand = '$command'";
        $this->project->write('pogod.toml', $toml);
        $this->serveSchedule();
        $this->server->run('pogod cron run symfony');
    }

    private function runOnce(string $command): void
    {
        $this->startRun($command);
        $this->project->await('it has ended', fn () => array_intersect($this->outcomes(), ['ok', 'failed']));
    }

    /** Waits for a task that was not due before the present second, and has not been done yet. */
    private function awaitTick(): void
    {
        $second = max([time() - 1, ...$this->seconds('done')]) + 1;
        $this->project->await("$second is done", fn () => max([0, ...$this->seconds('done')]) >= $second);
    }

    /** Returns the second of the task that now hangs. */
    private function hang(): int
    {
        $this->project->write('var/hang', '');
        [$second] = $this->project->await('a task hangs', fn () => $this->seconds('hangs'));
        $this->project->await('it has begun', fn () => in_array($second, $this->seconds('begin'), true));

        return $second;
    }

    /** @return list<int> */
    private function seconds(string $verb): array
    {
        return array_map(fn (string $line) => (int) substr($line, strlen($verb)), $this->project->ledger($verb));
    }

    /** @return list<string> */
    private function boots(): array
    {
        return array_filter(explode("\n", $this->project->read('var/boots')));
    }

    /** @return array{pid: int, data: string} */
    private function lastBoot(): array
    {
        [$pid, $socket] = explode(' ', array_slice($this->boots(), -1)[0], 2);

        return ['pid' => (int) $pid, 'data' => basename(dirname($socket))];
    }

    /** @return list<string> */
    private function outcomes(): array
    {
        usleep(100_000); // its callers ask in a loop, which would keep a core busy
        $history = json_decode($this->server->run('pogod cron history symfony --json'), true);

        return array_column($history['runs'], 'outcome');
    }

    /** Returns what the run has printed, even if it crashes. */
    private function runAt(string $time, string $schedule): string
    {
        $this->project->write('run', "use Symfony\Component\{Clock, Console};
            Clock\Clock::set(new Clock\MockClock('2030-01-01 $time'));
            (new Symfony\Bundle\FrameworkBundle\Console\Application(\$kernel))
                ->run(new Console\Input\StringInput('pogod:schedule --every=1 $schedule'));");

        return $this->server->run('POGO_SCHEDULE=symfony pogod php evaluate.php <run 2>&1 || true');
    }
}
