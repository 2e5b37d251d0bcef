<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use Illuminate\Support\Arr;
use Pogod\Laravel\Queue\FailedIndex;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Tests\Seed;
use Pogod\Tests\Support\PlainPhp;

final class FailedIndexTest extends TestCase
{
    protected function setUp(): void
    {
        $this->serve(0);
    }

    public function testAnswersAsTheListDoesWhileThatChanges(): void
    {
        $random = Seed::randomizer();
        $uuid = fn (): string => 'job ' . $random->getInt(1, 300);
        $index = new FailedIndex('default');
        $this->failJobs(array_map($uuid, range(1, 200)));

        for ($round = 0; $round < 30; $round++) {
            $list = $this->jobs('failed');
            $newest = collect($list)->reverse()->keyBy(fn (array $job) => json_decode($job['payload'])->uuid);
            $some = array_slice($random->shuffleArray(array_column($list, 'id')), 0, 3);

            // The first rounds leave the older jobs unread.
            foreach ($round < 3 ? [$newest->keys()->last()] : array_map($uuid, range(1, 10)) as $wanted) {
                $this->assertSame($newest[$wanted] ?? null, $index->find($wanted), "round $round: $wanted");
            }
            foreach ($round < 3 ? [] : $some as $id) {
                $this->assertSame($id, $index->find($id)['id']);
                pogo_queue_forget_failed('default', $id);
                $this->assertNull($index->find($id));
            }

            if ($round === 20) {
                pogo_queue_purge_failed('default');
            }
            $this->failJobs(array_map($uuid, range(1, Arr::get([5 => 70, 20 => 120], $round, 4))));
        }
    }

    public function testListThatWasEmptyAtFirstIsReadAgain(): void
    {
        $this->failJobs(['gone']);
        pogo_queue_purge_failed('default');
        $index = new FailedIndex('default');
        $this->assertNull($index->find('late'));

        $this->failJobs(['late']);
        $this->assertSame($this->jobs('failed')[0], $index->find('late'));
    }

    public function testRetriesByUuidReadTheOtherJobsOnce(): void
    {
        $uuids = array_map(fn (int $i): string => "job-$i", range(1, 10));
        $this->failJobs($uuids);
        $this->failJobs(array_map(fn (int $i): string => "other-$i", range(1, 1000)));

        $this->retryThroughProxy($uuids, refusedPage: 80);

        $retried = array_map(fn (array $job) => json_decode($job['payload'])->uuid, $this->jobs('ready'));
        $this->assertSame($uuids, $retried);
        $this->assertCount(1000, $this->jobs('failed'));
    }

    public function testRetryOfAllReadsEachJobOnlyAFewTimes(): void
    {
        [$jobs, $bytes] = [120, 10_000];
        $this->failJobs(array_map(fn (int $i): string => "job-$i", range(1, $jobs)), [str_repeat('x', $bytes)]);

        $this->retryThroughProxy(['all'], refusedPage: 3 * $jobs);

        $this->assertSame([$jobs, []], [count($this->jobs('ready')), $this->jobs('failed')]);
        $sent = array_sum(array_map(intval(...), explode("\n", $this->project->read('proxy.sizes'))));
        $this->assertLessThan(6 * $jobs * $bytes, $sent);
    }

    /**
     * @param list<string> $ids
     * @param int          $refusedPage the number of a request for failed jobs, which must not come
     */
    private function retryThroughProxy(array $ids, int $refusedPage): void
    {
        $php = PlainPhp::command();
        $this->project->write('proxy.order', 'swallow');
        $this->project->start("$php " . escapeshellarg(__DIR__ . '/client/pausing-proxy.php')
            . " .pogod/pogod.sock state=failed $refusedPage");
        $port = $this->project->await('the proxy listens', fn () => $this->project->read('proxy.port'));
        $this->project->run("env POGOD_URL=http://127.0.0.1:$port $php artisan queue:retry " . implode(' ', $ids));

        $this->assertSame('', $this->project->read('proxy.paused'));
    }

    /**
     * @param list<string> $uuids
     * @param list<string> $data
     */
    private function failJobs(array $uuids, array $data = []): void
    {
        $job = ['job' => 'Handler@handle', 'data' => $data];
        $payload = fn (string $uuid): string => json_encode(['uuid' => $uuid] + $job);
        pogo_queue_push_many('default', array_map($payload, $uuids));

        for ($left = count($uuids); $left > 0; $left -= count($jobs)) {
            $jobs = json_decode(pogo_queue_reserve_many(['default'], $left, 60), true);
            $this->assertNotEmpty($jobs);
            pogo_queue_settle_many(array_map(fn (array $job): array => $job + ['fail' => 'broken'], $jobs));
        }
    }
}
