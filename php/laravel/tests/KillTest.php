<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Ledger;
use App\Step;
use Illuminate\Support\Facades\Queue;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Tests\Seed;
use Pogod\Tests\Server;
use Random\Randomizer;

/** A single node as installed dies under a backlog of jobs with one try. KILLS and CUTS say how often. */
final class KillTest extends TestCase
{
    private const WORKERS = 4;
    private const BACKLOG = 1500;

    /** Shuts ext4 down without writing its journal. */
    private const CUT = 'perl -e \'open(D, "<", "disk") && ioctl(D, 0x8004587d, my $how = pack("L", 2)) or die $!\'';

    private Randomizer $random;
    private int $pushed = 0;
    private bool $mounted = false;

    protected function tearDown(): void
    {
        parent::tearDown();
        if ($this->mounted) {
            $this->project->run('umount --lazy disk');
        }
    }

    public function testOnlyRunningJobsFailAtAKill(): void
    {
        $this->serve(self::WORKERS);
        $kills = (int) (getenv('KILLS') ?: 3);
        for ($round = 0; $round < $kills; $round++) {
            $this->workAWhile();
            $this->server->kill();
            $this->server->start()->connect();
        }
        $failed = $this->finish();

        preg_match_all('/ interrupted=(\d+)/', $this->project->read('storage/logs/processes.log'), $found);
        $this->assertLessThanOrEqual(self::WORKERS, max([0, ...$found[1]]), 'A process runs one job at a time.');
        $this->assertLessThanOrEqual(array_sum($found[1]), count($failed));
        foreach ($failed as $job) {
            $this->assertStringContainsString('has been attempted too many times', $job['reason']);
        }
    }

    public function testOneRetryTakesTheJobsInDoubtAfterAPowerCut(): void
    {
        if (posix_geteuid() !== 0 || !file_exists('/dev/loop-control')) {
            $this->markTestSkipped('It needs root and loop devices.');
        }
        $this->project = Project::installed();
        $this->project->run('truncate --size 1G disk.img && mkfs.ext4 -qF disk.img && mkdir disk');
        $this->mount();
        $this->server = (new Server($this->project, 'disk/data'))->start()->connect();
        $this->project->boot();

        // A cut may meet a moment in which nothing is reserved, but this job always is.
        Queue::push(new Step('running', 'wait', tries: 1));
        $this->project->await('it runs', fn () => Ledger::of('running'));
        for ($round = (int) (getenv('CUTS') ?: 1); $round > 0; $round--) {
            $this->workAWhile();
            $this->cutPower();
            $this->server->start()->connect();
        }
        $failed = $this->finish();
        $this->assertSame(['wait', 'InDoubtException'], array_unique(Ledger::of('running')));

        $reasons = json_decode($this->server->run('pogod queue reasons default --json'), true)['reasons'];
        $this->assertSame([count($failed)], array_column($reasons, 'count'));
        Ledger::add('gate', 'open');
        $this->server->run("pogod queue retry default --all --reason {$reasons[0]['key']} --yes");
        $this->awaitEmptyQueues();
        $this->assertSame([], $this->jobs('failed'));
        $this->assertCount($this->pushed, array_filter(Ledger::all(), fn ($all) => in_array('succeed', $all, true)));
    }

    private function mount(): void
    {
        $this->project->run('mount -o loop disk.img disk');
        $this->mounted = true;
    }

    /** The node is frozen first: Linux lets a sync succeed that is under way while ext4 shuts down. */
    private function cutPower(): void
    {
        $this->server->process->signal(19);
        $threads = "/proc/{$this->server->process->getPid()}/task/*/stat";
        $runs = fn (string $stat): bool => !preg_match('/\) T /', (string) @file_get_contents($stat));
        $this->project->await('the node is frozen', fn () => !array_filter(glob($threads), $runs));

        $this->project->run(self::CUT);
        $this->server->kill();
        $this->project->await('the disk is free', fn () => $this->project->run('umount disk && echo free || true'));
        $this->mounted = false;
        $this->mount();
    }

    /** Returns at a random moment of a backlog. */
    private function workAWhile(): void
    {
        $jobs = [];
        for ($missing = self::BACKLOG - Queue::size(); $missing > 0; $missing--) {
            $jobs[] = new Step('job ' . ++$this->pushed, tries: 1);
        }
        pogo_queue_pause('default');
        Queue::bulk($jobs);
        pogo_queue_resume('default');

        $this->random ??= Seed::randomizer();
        $left = self::BACKLOG - $this->random->getInt(1, 600);
        $this->project->await('some jobs have run', fn () => Queue::size() <= $left);
    }

    /** @return list<array> the failed jobs, once no job is left, none is lost and none has run twice */
    private function finish(): array
    {
        $this->awaitEmptyQueues();
        [$failed, $ledger] = [$this->jobs('failed'), Ledger::all()];
        $nameOf = fn (array $job): string => unserialize(json_decode($job['payload'])->data->command)->name;
        $isFailed = array_flip(array_map($nameOf, $failed));

        $lost = $twice = [];
        for ($number = 1; $number <= $this->pushed; $number++) {
            $runs = count(array_keys($ledger["job $number"] ?? [], 'succeed', true));
            if ($runs > 1) {
                $twice[] = $number;
            } elseif ($runs === 0 && !isset($isFailed["job $number"])) {
                $lost[] = $number;
            }
        }
        $this->assertSame(['lost' => [], 'twice' => []], compact('lost', 'twice'));

        if (getenv('KILLS') || getenv('CUTS')) {
            $ran = array_filter(array_keys($isFailed), fn ($name) => in_array('succeed', $ledger[$name] ?? [], true));
            fprintf(STDERR, "%d jobs; %d failed, of which %d had run\n", $this->pushed, count($failed), count($ran));
        }

        return $failed;
    }
}
