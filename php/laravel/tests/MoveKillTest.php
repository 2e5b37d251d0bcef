<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Ledger;
use App\Note;
use App\Traveller;
use Error;
use Illuminate\Support\Facades\Bus;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\Attributes\DataProvider;
use Pogod\Laravel\Move\ConnectionPlan;
use Pogod\Laravel\Move\JobsTable;
use Pogod\Laravel\Move\RedisQueues;
use Pogod\Laravel\Node;
use Pogod\Laravel\Tests\Support\DyingStore;
use Pogod\Laravel\Tests\Support\MoveTestCase;
use Pogod\Move\Mover;
use Pogod\Move\OtherQueue;
use Pogod\Tests\Seed;
use Random\Randomizer;

/** MOVE_JOBS sets how many jobs are moved under kills, and POGOD_SEED when these come. */
final class MoveKillTest extends MoveTestCase
{
    /** The mover dies at each moment in turn. The next one goes the same way, or the other. */
    #[DataProvider('kinds')]
    public function testDeathAtEachMoment(string $kind): void
    {
        $limit = "[queue.default]\nmax_payload_bytes = 1000\n";
        $this->serveBeside($kind, tomlChanges: ['[web]' => $limit . '[web]']);
        $store = $kind === 'redis' ? new RedisQueues('old') : new JobsTable('old');
        $old = Queue::connection('old');
        $old->bulk([new Traveller('a'), new Traveller('large', luggage: str_repeat('x', 1000)), new Traveller('b')]);
        $old->later(1000, new Traveller('delayed'));

        $ways = ['in' => ['old', 'pogod'], 'out' => ['pogod', 'old']];
        foreach ([['in', 'in'], ['out', 'out'], ['in', 'out'], ['out', 'in']] as [$first, $second]) {
            for ($moment = 0, $hasDied = true; $hasDied; $moment++) {
                $this->pass($store, ...$ways[$first === 'in' ? 'out' : 'in']);
                $hasDied = !$this->pass(new DyingStore($store, $moment), ...$ways[$first]);
                $this->pass($store, ...$ways[$second]);

                $found = [Queue::size(), $old->size(), Node::status('default')[0]['paused']];
                $this->assertSame($second === 'in' ? [3, 1, false] : [0, 4, false], $found, "$first, $second, $moment");
            }
            $this->assertGreaterThan(8, $moment);
        }
    }

    #[DataProvider('kinds')]
    public function testThereAndBackWhileWorkersRun(string $kind): void
    {
        $count = (int) getenv('MOVE_JOBS') ?: 1000;
        $random = Seed::randomizer();
        $this->serveBeside($kind, workers: 2);
        Queue::push(new Traveller('first')); // so that no probe has to wait for their start
        $this->awaitEmptyQueues();

        foreach ([['old', 'pogod'], ['pogod', 'old']] as [$from, $to]) {
            Queue::connection()->pause();
            $names = $this->fill($from, $count);
            Queue::connection()->resume();
            $workers ??= array_map(fn () => $this->startArtisan('queue:work old --sleep=0.1'), range(1, 2));

            $kills = $this->moveUnderKills($from, $to, $random);
            $watching = $this->startArtisan("pogod:move $from $to --watch");
            $this->awaitAll(fn (): int => Queue::size() + Queue::connection('old')->size());
            $this->project->await('all have run', fn () => array_diff_key(array_flip($names), Ledger::all()) === []);
            $watching->stop();

            $ledger = array_intersect_key(Ledger::all(), array_flip($names));
            $ways = array_count_values(array_map(fn (array $runs): string => implode(' and ', $runs), $ledger));
            $drivers = ['PogodJob', $kind === 'redis' ? 'RedisJob' : 'DatabaseJob'];
            $this->assertSame([], array_diff(array_keys($ways), [...$drivers, 'ended']), json_encode($ways));
            $this->assertArrayHasKey($drivers[(int) ($to === 'old')], $ways);
            $this->assertSame(0, DB::table('job_batches')->whereNull('finished_at')->count());
            $this->assertGreaterThan(0, $kills);
            getenv('MOVE_JOBS') && fwrite(STDERR, "$kind, $from to $to: $kills kills, " . json_encode($ways) . "\n");
        }
    }

    /** False: the mover has died. */
    private function pass(OtherQueue $store, string $from, string $to): bool
    {
        try {
            $mover = new Mover(new ConnectionPlan($from, $to, $store), [], isForced: false);
            $mover->alone(fn () => $mover->pass(fn () => true));
        } catch (Error $e) {
            return $e->getMessage() === 'killed' ? false : throw $e;
        }

        return true;
    }

    /**
     * Of 100 jobs, 60 are ready, 20 delayed, 10 in chains, and 10 in a batch. Chains and batches name their connection.
     *
     * @return list<string> what must come into the ledger
     */
    private function fill(string $connection, int $count): array
    {
        $names = [];
        $job = function (int $notBefore = 0) use (&$names, $connection): Traveller {
            return new Traveller($names[] = "$connection " . count($names), $notBefore);
        };
        $jobs = fn (int $many): array => array_map(fn () => $job(), range(1, $many));

        for ($hundred = 0; $hundred < $count / 100; $hundred++) {
            $due = now()->addSeconds($hundred % 3 + intdiv($count, 1000));
            $delayed = array_map(fn () => $job($due->timestamp)->delay($due), range(1, 20));
            Queue::connection($connection)->bulk([...$jobs(60), ...$delayed]);
            Bus::chain($jobs(5))->onConnection($connection)->dispatch();
            Bus::chain($jobs(5))->onConnection($connection)->dispatch();
            $names[] = $batch = "$connection batch $hundred";
            Bus::batch($jobs(10))->onConnection($connection)->finally(new Note($batch, 'ended'))->dispatch();
        }

        return $names;
    }

    /** Kills each mover soon after it has begun to move, until one comes to its end. Returns how many it has killed. */
    private function moveUnderKills(string $from, string $to, Randomizer $random): int
    {
        $progress = fn (): int => array_sum(array_column(Node::status(), $to === 'pogod' ? 'enqueued' : 'deleted'));
        $probes = $to === 'pogod' ? 1 : 0; // of the check before the move
        for ($kills = 0;; $kills++) {
            $before = $progress();
            $mover = $this->startArtisan("pogod:move $from $to");
            while ($mover->isRunning() && $progress() <= $before + $probes) {
                usleep(3000);
            }

            // Later movers live longer, or a busy machine would need hundreds of them.
            $longest = 20_000 + (3 * (int) getenv('MOVE_JOBS') ?: 1000 * $kills ** 2);
            usleep($random->getInt(0, $kills === 0 ? 0 : $longest));
            $pid = $mover->getPid();
            if ($pid === null) {
                $this->assertSame(0, $mover->getExitCode(), $this->project->run('tail storage/logs/processes.log'));

                return $kills;
            }
            posix_kill($pid, SIGKILL);
            $this->project->await('it is dead', fn () => !$mover->isRunning());
            if (Queue::connection($from)->size() < 100) { // the rest are successors, which keep coming
                return $kills + 1;
            }
        }
    }

    /** Waits as long as the number falls. */
    private function awaitAll(callable $left): void
    {
        while ($before = $left()) {
            $this->project->await('the workers go on', fn () => $left() < $before);
            usleep(100_000);
        }
    }
}
