<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\DebouncedStep;
use App\Journey;
use App\Ledger;
use App\Note;
use App\Shipped;
use App\Step;
use App\UniqueJourney;
use App\UniqueStep;
use App\Welcome;
use Illuminate\Bus\DebounceLock;
use Illuminate\Database\Schema\Blueprint;
use Illuminate\Mail\Mailable;
use Illuminate\Mail\SendQueuedMailable;
use Illuminate\Notifications\SendQueuedNotifications;
use Illuminate\Queue\Events\JobQueued;
use Illuminate\Queue\Events\JobQueueing;
use Illuminate\Queue\Jobs\SyncJob;
use Illuminate\Support\Facades\Bus;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\Event;
use Illuminate\Support\Facades\Queue;
use Illuminate\Support\Facades\Schema;
use PHPUnit\Framework\Attributes\Group;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Laravel\Outbox\Outboxes;
use Pogod\Laravel\Tests\Support\OutboxTestCase;
use Pogod\Laravel\Tests\Support\Workers;
use RuntimeException;

use function Illuminate\Events\queueable;

/** What Laravel and pogod do with jobs also holds for those that were rows. */
#[Group(Workers::ANY)]
final class OutboxJobsTest extends OutboxTestCase
{
    protected function setUp(): void
    {
        parent::setUp();
        $this->cover();
    }

    public function testDelaysGroupsAndEvents(): void
    {
        $events = [];
        Event::listen([JobQueueing::class, JobQueued::class], function (object $event) use (&$events): void {
            $events[] = class_basename($event) . " {$event->job->name}";
        });

        DB::transaction(function (): void {
            dispatch(new Step('late'))->delay(3600);
            Queue::bulk([new Step('1', messageGroup: 7), new Step('2', messageGroup: 7)]);
        });

        $this->assertSame([['late'], ['1', '2']], [$this->pushed('delayed'), $this->pushed()]);
        $this->assertSame(['7', '7'], array_column($this->jobs('ready', $this->queue), 'group'));
        $this->assertSame(
            ['JobQueueing late', 'JobQueued late', 'JobQueueing 1', 'JobQueueing 2', 'JobQueued 1', 'JobQueued 2'],
            $events,
        );
    }

    public function testEveryKindOfJobBecomesRow(): void
    {
        Event::listen('shipped', queueable(static fn () => Ledger::add('listener', 'ran')));

        DB::transaction(function (): void {
            event('shipped');
            event(new Shipped(1));
            dispatch(static fn () => Ledger::add('closure', 'ran'));
            (new Mailable())->queue(app('queue'));
            dispatch(new SendQueuedNotifications(collect(), new Welcome(null), ['mail']));

            $this->assertSame([5, 0], [$this->rows(), Queue::size()]);
        });

        $jobs = $this->jobs('ready', $this->queue);
        $this->assertCount(5, $jobs);
        $this->assertSame(SendQueuedMailable::class, json_decode($jobs[3]['payload'])->data->commandName);
    }

    public function testChainsAndBatches(): void
    {
        $dispatch = function (): void {
            Bus::chain([new Step('link'), new Step('link')])->dispatch();
            Bus::batch([new Step('part'), new Step('part')])->then(new Note('batch', 'done'))->dispatch();
        };

        DB::beginTransaction();
        $dispatch();
        DB::rollBack();
        $this->assertSame([0, 0, 0], [$this->rows(), Queue::size(), DB::table('job_batches')->count()]);

        DB::transaction($dispatch);
        $this->work();
        $twice = ['succeed', 'succeed'];
        $this->assertSame(['link' => $twice, 'part' => $twice, 'batch' => ['done']], Ledger::all());
    }

    public function testLargeBulkNeedsNoCounter(): void
    {
        Queue::bulk(array_fill(0, 1001, new Step('job')));

        $this->assertSame([0, 1001], [$this->rows(), Queue::size()]);
        $this->assertStringNotContainsString('pogodBulk', Queue::pop()->getRawBody());
    }

    #[TestWith(['file'])]
    #[TestWith(['database'])]
    #[TestWith(['pogod'])]
    public function testUniqueLockEndsWithItsRow(string $store): void
    {
        $this->useCache($store);
        $dispatch = fn (string $name) => dispatch(new UniqueStep($name, uniqueId: $this->queue . $name[0])) && null;

        DB::beginTransaction();
        $dispatch('a undone');
        DB::rollBack();

        $this->thrownBy(fn () => DB::transaction(function () use ($dispatch): void {
            DB::afterCommit(fn () => throw new RuntimeException());
            DB::transaction(fn () => $dispatch('a'));
            DB::beginTransaction();
            DB::transaction(fn () => $dispatch('b undone'));
            DB::rollBack();
            array_map($dispatch, ['a twin', 'b']);
        }));
        DB::beginTransaction();
        DB::rollBack();
        array_map($dispatch, ['a twin', 'b twin']);

        $this->assertSame(['a', 'b'], $this->pushed());
    }

    public function testUniqueLockIsFreedForTheAttemptAfterFailedCommit(): void
    {
        $attempt = 0;
        Event::listen('Illuminate\Database\Events\TransactionCommitting', function () use (&$attempt): void {
            if ($attempt === 1) {
                DB::getPdo()->rollBack();
                throw new RuntimeException('deadlock detected');
            }
        });

        DB::transaction(function () use (&$attempt): void {
            dispatch(new UniqueStep('attempt ' . ++$attempt));
        }, attempts: 2);

        $this->assertSame(['attempt 2'], $this->pushed());

        $attempt = 1;
        $this->thrownBy(fn () => DB::transaction(fn () => dispatch(new UniqueStep('lost', uniqueId: 2)) && null));
        app(Outboxes::class)->standIn();
        dispatch(new UniqueStep('next job', uniqueId: 2));
        $this->assertSame(['attempt 2', 'next job'], $this->pushed());
    }

    public function testRolledBackDebounceSparesTheEarlierJob(): void
    {
        class_exists(DebounceLock::class) || $this->markTestSkipped('This Laravel does not debounce.');

        dispatch(new DebouncedStep('earlier'))->delay(0);
        DB::beginTransaction();
        dispatch(new DebouncedStep('undone'))->delay(0);
        DB::rollBack();
        foreach ($this->jobs('ready', $this->queue) as $job) {
            (new SyncJob(app(), $job['payload'], 'pogod', $this->queue))->fire();
        }

        $this->assertSame(['earlier' => ['succeed']], Ledger::all());
    }

    public function testKeyOfJobWithSteps(): void
    {
        DB::transaction(fn () => [Queue::push(new Journey(key: 1)), Queue::push(new Journey(key: 1))]);
        $this->assertSame([1, true], [Queue::size(), (new Journey(key: 1))->signal('go')]);

        // A batch would never finish without the job that the node drops.
        $this->thrownBy(fn () => Bus::batch([new Step('part'), new Journey(key: 1)])->dispatch());
        $this->thrownBy(fn () => DB::transaction(fn () => Queue::bulk([new Journey(key: 2), new Journey(key: 2)])));
        $this->assertSame(1, Queue::size());

        DB::transaction(fn () => dispatch(new UniqueJourney(key: 3)) && null);
        DB::transaction(fn () => dispatch(new UniqueJourney(key: 3)) && null);
        dispatch(new UniqueJourney(key: 4));
        $this->assertSame(3, Queue::size());
    }

    public function testTransactionWithinStepUsesTheOutbox(): void
    {
        dispatch(new Journey(static fn (Journey $job) => $job->step('order', static function (): void {
            dispatch(new Step('of the step'));
            Queue::bulk([new Step('bulk of the step')]);
            DB::transaction(static fn () => Queue::push(new Step('committed')));
            Ledger::add('size', (string) Queue::pendingSize());
        })));

        Queue::pop()->fire();

        $this->assertSame(['1'], Ledger::of('size'));
        $this->assertSame(['committed', 'of the step', 'bulk of the step'], $this->pushed());
    }

    private function useCache(string $store): void
    {
        Schema::create('cache_locks', function (Blueprint $table): void {
            $table->string('key')->primary();
            $table->string('owner');
            $table->integer('expiration');
        });
        config(['cache.stores.database' => ['driver' => 'database', 'table' => 'cache'], 'cache.default' => $store]);
        app()->forgetInstance('cache.store');
    }
}
