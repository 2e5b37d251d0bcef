<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests;

use Pogod\Symfony\Tests\Support\Project;
use Pogod\Symfony\Tests\Support\TestCase;

final class SchedulerTest extends TestCase
{
    public function testEachMessageIsHandledOnceOverAReloadAndAKill(): void
    {
        $this->project = Project::installed('scheduler');
        $toml = file_get_contents(__DIR__ . '/../../../server/scaffold/files/symfony-scheduler.toml');
        $this->project->write('pogod.toml', strtr($toml, ['10s' => '2s', '=10' => '=2 ticks']));
        $nodes = $this->serveCluster();
        $this->awaitTick();
        $this->server->run('pogod php reload');

        $this->project->write('var/hang', '');
        [$place] = $this->project->await('a task hangs', fn () => $this->project->ledger('hangs'));
        $unfinished = fn () => count($this->project->ledger('begin')) - count($this->project->ledger('done'));
        $this->project->await('it has begun', $unfinished);
        $data = basename(dirname($place));
        $nodes[['.pogod' => 0, '.second' => 1, '.third' => 2][$data]]->kill();
        $this->awaitTick();
        $this->awaitTick();

        $seconds = array_map(fn (string $line) => (int) substr($line, 5), $this->project->ledger('done'));
        $this->assertSame(range($seconds[0], end($seconds)), $seconds);
        $this->assertSame([2], array_values(array_diff(array_count_values($this->project->ledger('begin')), [1])));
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
        flock($lock = fopen(glob("{$this->project->dir}/var/sf.ticks.*")[0], 'r'), LOCK_EX);
        $this->runAt('00:00:02', '');
        $this->assertSame([], $this->project->ledger());

        flock($lock, LOCK_UN);
        $this->assertSame('', $this->runAt('00:00:03', ''));
        $this->assertCount(3, $this->project->ledger('done'));
    }

    public function testCommandNeedsARunButNoSchedule(): void
    {
        $this->project = Project::installed();
        $command = 'pogod php bin/console pogod:schedule 2>&1';

        $this->assertSame('', $this->project->run($command, ['POGO_SCHEDULE' => 'symfony']));
        $this->assertStringContainsString('Only a [[schedule]]', $this->project->run("! $command"));
        $this->assertStringContainsString('--every must', $this->project->run("! $command --every=0"));
    }

    private function awaitTick(): void
    {
        $line = 'done ' . (time() + 1);
        $this->project->await($line, fn () => max(['', ...$this->project->ledger('done')]) >= $line);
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
