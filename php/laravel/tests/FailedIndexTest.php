<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use Illuminate\Queue\Events\JobRetryRequested;
use Illuminate\Support\Facades\Artisan;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Tests\Support\Fpm;
use Pogod\Tests\Support\PlainPhp;

final class FailedIndexTest extends TestCase
{
    private const JOBS = 600;

    private string $port;

    protected function setUp(): void
    {
        $this->serve(0);
        $payload = fn (int $i): string => json_encode(['uuid' => "job/$i", 'job' => 'Handler@handle', 'data' => []]);
        $this->failJobs([...array_map($payload, range(1, self::JOBS)), '{"uuid":"foreign"}']);

        $this->project->start(PlainPhp::command() . ' ' . escapeshellarg(__DIR__ . '/client/pausing-proxy.php')
            . ' .pogod/pogod.sock none 1');
        $this->port = $this->project->await('the proxy listens', fn () => $this->project->read('proxy.port'));
    }

    public function testCommandsNeedFewRequestsAndLeaveOtherJobsAlone(): void
    {
        $this->assertSame(4, $this->requestsOf('queue:retry job/1 job/2'));
        $this->assertSame(2, $this->requestsOf('queue:forget job/3'));
        $this->assertSame(1, $this->requestsOf('queue:prune-failed'));
        $this->assertSame(self::JOBS - 3, app('queue.failer')->count());
        $this->assertSame(1, $this->requestsOf('queue:flush'));
        $this->assertLessThan(10_000, array_sum($this->answerSizes()));

        $uuidOf = fn (array $job): string => json_decode($job['payload'])->uuid;
        $this->assertSame(['job/1', 'job/2'], array_map($uuidOf, $this->jobs('ready')));
        $this->assertSame(['foreign'], array_map($uuidOf, $this->jobs('failed')));
    }

    public function testRetryOfAllReadsAheadAndCopiesNoJobThatHasGone(): void
    {
        $this->failJobs(array_fill(0, 3, '{"job":"Handler@handle","data":"copied"}'), 'few');
        [$first, $forgotten] = array_column($this->jobs('failed', 'few'), 'id');
        app('events')->listen(function (JobRetryRequested $event) use ($first, $forgotten): void {
            $event->job->queue = 'other';
            $event->job->id === $first && pogo_queue_forget_failed('few', $forgotten);
        });
        Artisan::call('queue:retry', ['--queue' => 'few']);
        $this->assertSame([2, []], [count($this->jobs('ready', 'other')), $this->jobs('failed', 'few')]);

        $this->failJobs(array_fill(0, 40, '{"job":"Handler@handle","data":[]}'), 'few');
        $this->assertLessThan(50, $this->requestsOf('queue:retry --queue=few'));
        $this->assertCount(40, $this->jobs('ready', 'few'));

        Artisan::call('queue:retry', ['--queue' => 'few']);
        $this->assertStringContainsString('Unable to find failed jobs for queue [few].', Artisan::output());
    }

    public function testFindsTheNewestJobOfAUuidAndNothingElse(): void
    {
        $this->failJobs(['{"uuid":"job/1","job":"Handler@handle","data":"again"}']);
        [$again, $foreign] = array_column($this->jobs('failed'), 'id');
        $failer = app('queue.failer');

        $this->assertSame($again, $failer->find('job/1')->id);
        foreach ([$foreign, 'foreign', '', 'job/1&queue=default', "\xff", str_repeat('x', 100_000)] as $id) {
            $this->assertNull($failer->find($id));
        }
        $this->assertSame([0, []], [$failer->count(queue: 'unknown'), $failer->ids('unknown')]);
        $this->assertSame($failer->ids(), array_column($failer->all(), 'id'));
        $this->assertCount(self::JOBS + 1, $failer->ids('default'));
    }

    public function testAsksTheNodeThatTheExtensionReaches(): void
    {
        getenv('FPM_BIN') || $this->markTestSkipped("It needs the distribution's PHP.");
        [$dir, $extension] = [$this->project->dir, '-d extension=' . dirname(__DIR__, 3) . '/bin/pogo.so'];
        $this->project->write('count.php', '<?php require __DIR__ . "/vendor/autoload.php";
            (require __DIR__ . "/bootstrap/app.php")->make(Illuminate\Contracts\Console\Kernel::class)->bootstrap();
            try { echo app("queue.failer")->count(); } catch (Throwable $e) { echo $e->getMessage(); }');
        $this->project->run('mkdir -p storage/.pogod other && ln -s ../.pogod other/.pogod');

        $inOther = 'cd other && env -u POGOD_SOCKET ' . PlainPhp::command() . " $extension ../count.php";
        $counts = [$this->project->run($inOther)];

        $fpm = new Fpm($this->project, env: ['POGOD_SOCKET' => "$dir/none.sock"], flags: $extension);
        $ofPool = ['PHP_ADMIN_VALUE' => "pogo.socket=$dir/.pogod/pogod.sock"];
        $counts[] = Fpm::receive($fpm->send("$dir/count.php", $ofPool));
        $fpm->stop();

        $this->assertSame([(string) self::JOBS, (string) self::JOBS], $counts);
    }

    private function requestsOf(string $command): int
    {
        $before = count($this->answerSizes());
        $this->project->run("env POGOD_URL=http://127.0.0.1:$this->port " . PlainPhp::command() . " artisan $command");

        return count($this->answerSizes()) - $before;
    }

    /** @return list<int> */
    private function answerSizes(): array
    {
        return array_map(intval(...), array_filter(explode("\n", $this->project->read('proxy.sizes'))));
    }

    /** @param list<string> $payloads */
    private function failJobs(array $payloads, string $queue = 'default'): void
    {
        pogo_queue_push_many($queue, $payloads);

        for ($left = count($payloads); $left > 0; $left -= count($jobs)) {
            $jobs = json_decode(pogo_queue_reserve_many([$queue], $left, 60), true);
            $this->assertNotEmpty($jobs);
            pogo_queue_settle_many(array_map(fn (array $job): array => $job + ['fail' => 'broken'], $jobs));
        }
    }
}
