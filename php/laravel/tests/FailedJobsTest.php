<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Step;
use Illuminate\Queue\Events\JobRetryRequested;
use Illuminate\Support\Facades\Artisan;
use Illuminate\Support\Facades\Bus;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\Attributes\Group;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Laravel\Tests\Support\Workers;
use RuntimeException;

#[Group(Workers::ANY)]
final class FailedJobsTest extends TestCase
{
    protected function setUp(): void
    {
        $this->serve(workers: 0);
    }

    public function testCommandsShowAndChangePogodsList(): void
    {
        [$a, $b] = array_map(fn ($name) => Queue::push(new Step($name, 'throw', labels: [$name])), ['a', 'b', 'c']);
        $this->artisan('queue:work --max-jobs=3');
        $this->assertMatchesRegularExpression("/$a .* pogod@default/", $this->artisan('queue:failed'));
        $this->assertStringContainsString('RuntimeException: a broke', app('queue.failer')->find($a)->exception);
        $this->assertSame(3, app('queue.failer')->count());

        $this->artisan("queue:retry $a");
        $this->assertContains('a', $this->jobs('ready')[0]['tags']);
        $this->artisan("queue:forget $b");
        $this->artisan('queue:prune-failed');
        $this->artisan('queue:flush --hours=1');
        $this->artisan('queue:flush --hours=0.9');
        $this->assertCount(1, $this->jobs('failed'));
        $this->assertSame(1, app('queue.failer')->prune(now()->addHour()));

        $this->failNext();
        $this->artisan('queue:flush');
        $this->assertSame([], $this->jobs('failed'));
    }

    public function testRetryStaysOnTheTrailOfTheJob(): void
    {
        $first = Queue::push(new Step('job'));
        for ($retry = 0; $retry < 2; $retry++) {
            $this->failNext();
            $this->artisan('queue:retry all');
        }

        $this->assertSame([$first], array_column($this->jobs('ready'), 'original_id'));
        $this->assertSame([], $this->jobs('failed'));
        $this->assertSame(1, Queue::pop()->attempts());
    }

    public function testRetryPushesWhatAListenerHasChanged(): void
    {
        Queue::push(new Step('job'));
        $this->failNext();
        app('events')->listen(fn (JobRetryRequested $event) => $event->job->queue = 'other');
        Artisan::call('queue:retry', ['id' => ['all']]);

        $this->assertSame([0, 1, []], [Queue::size(), Queue::size('other'), $this->jobs('failed')]);
    }

    public function testRetryMakesNoSecondJobIfAnotherWasFirst(): void
    {
        $id = Queue::push(new Step('job'));
        $this->failNext();
        app('events')->listen(fn (JobRetryRequested $event) => Workers::client()->retryFailed('default', $id));
        Artisan::call('queue:retry', ['id' => ['all']]);

        $this->assertSame(1, Queue::size());
    }

    public function testRetryPushesACopyIfAnotherJobHasTheUniqueKey(): void
    {
        Queue::push(new Step('job'));
        $payload = $this->jobs('ready')[0]['payload'];
        Queue::clear('default');
        Workers::client()->push('default', $payload, ['unique_key' => 'k']);
        $this->failNext();
        Workers::client()->push('default', $payload, ['unique_key' => 'k']);
        Artisan::call('queue:retry', ['id' => ['all']]);

        $this->assertSame([2, []], [Queue::size(), $this->jobs('failed')]);
    }

    public function testRetriesMoreThanOnePage(): void
    {
        Queue::bulk(array_fill(0, 120, new Step('job')));
        $this->failNext(120);
        $this->artisan('queue:retry all');

        $this->assertSame([120, []], [Queue::size(), $this->jobs('failed')]);
    }

    public function testListsTheNewestFirstAcrossQueues(): void
    {
        $ids = [];
        foreach (['a', 'b', 'a'] as $queue) {
            array_unshift($ids, Queue::pushOn($queue, new Step('job')));
            Queue::pop($queue)->fail(new RuntimeException());
            usleep(2000); // the times have milliseconds
        }

        $this->assertSame($ids, app('queue.failer')->ids());
        $this->assertSame($ids, array_column(app('queue.failer')->all(), 'id'));
    }

    public function testRetriesBatch(): void
    {
        $batch = Bus::batch([new Step('job')])->dispatch();
        $this->failNext();
        $this->artisan("queue:retry-batch $batch->id");
        Queue::pop()->fire();

        $this->assertSame([0, []], [$batch->fresh()->pendingJobs, $this->jobs('failed')]);
    }

    public function testJobThatFailsAgainDuringItsRetryIsKept(): void
    {
        Queue::push(new Step('job'));
        $uuid = json_decode($this->jobs('ready')[0]['payload'])->uuid;
        $this->failNext();

        $again = Queue::pushRaw(app('queue.failer')->find($uuid)->payload);
        $this->failNext();
        app('queue.failer')->forget($uuid);

        $this->assertSame([$again], app('queue.failer')->ids());
    }

    public function testOtherConnectionsKeepTheirFailedJobs(): void
    {
        app('queue.failer')->log('redis', 'default', '{"uuid":"old"}', new RuntimeException());

        $this->assertSame(['old'], app('queue.failer')->ids());
        $this->assertSame('redis', app('queue.failer')->find('old')->connection);
        $this->assertTrue(app('queue.failer')->forget('old'));
    }

    public function testForeignJobIsFailedAndLeftAlone(): void
    {
        Workers::client()->push('default', 'plain text');
        $this->assertNull(Queue::pop());
        $this->assertSame(0, Queue::totalSize());
        $this->artisan('queue:retry all');
        app('queue.failer')->flush();

        $this->assertSame(['plain text'], array_column($this->jobs('failed'), 'payload'));
        $this->assertSame(0, Queue::totalSize());
    }

    private function failNext(int $jobs = 1): void
    {
        while ($jobs-- > 0) {
            $this->project->await('there is a job', fn () => Queue::pop())->fail(new RuntimeException());
        }
    }
}
