<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\DebouncedStep;
use App\Ledger;
use App\Step;
use App\UniqueListener;
use App\UniqueShipped;
use App\UniqueStep;
use Illuminate\Bus\DebounceLock;
use Illuminate\Bus\Queueable;
use Illuminate\Bus\UniqueLock;
use Illuminate\Queue\Events\JobQueued;
use Illuminate\Queue\Events\JobQueueing;
use Illuminate\Support\Carbon;
use Illuminate\Support\Facades\Bus;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\Event;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\Attributes\Group;
use Pogod\Laravel\PogodException;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Laravel\Tests\Support\Workers;
use Pogod\Laravel\Unique\DispatchLock;
use Pogod\Tests\Support\PlainPhp;
use RuntimeException;

/** A unique job keeps its lock exactly if its push may have stored it. */
#[Group(Workers::ANY)]
final class UniqueLockTest extends TestCase
{
    public function testPushThatStoresNothingFreesTheLock(): void
    {
        $this->serve(workers: 0);
        $large = str_repeat('x', 1 << 20);
        $pushes = [
            'too large' => fn () => dispatch(new UniqueStep($large)),
            'not UTF-8' => fn () => dispatch(new UniqueStep("\xff")),
            'not serializable' => fn () => dispatch(new UniqueStep('job', callback: fn () => 1)),
            'delay out of range' => fn () => dispatch(new UniqueStep('job'))->delay(now()->addYears(11)),
            'head of a chain' => fn () => dispatch(new UniqueStep('job'))->chain([new Step($large)]),
            'bulk' => fn () => Queue::bulk([$this->locked(), new Step($large)]),
            'later commit of a bulk' => fn () => Queue::bulk([...array_fill(0, 7, new Step($large)), $this->locked()]),
            'payload of a bulk' => fn () => Queue::bulk([new Step("\xff"), $this->locked()]),
            'after commit' => fn () => DB::transaction(function () use ($large) {
                dispatch(new UniqueStep($large))->afterCommit();
            }),
            'a listener throws' => function () {
                Event::listen(JobQueueing::class, fn () => throw new RuntimeException());
                dispatch(new UniqueStep('job'));
            },
        ];
        $dropped = [
            'behind a refused push' => fn () => DB::transaction(function () use ($large) {
                dispatch(new Step($large))->afterCommit();
                dispatch(new UniqueStep('job'))->afterCommit();
            }),
            'rolled back' => fn () => DB::transaction(function () {
                dispatch(new UniqueStep('job'))->afterCommit();

                throw new RuntimeException();
            }),
        ];
        if (property_exists(Queueable::class, 'uniqueLockOwner')) {
            $pushes = $dropped + $pushes;
        }

        foreach ($pushes as $way => $push) {
            $this->thrownBy($push);
            $this->assertSame([0, false], [Queue::size(), $this->isLocked()], $way);
        }
    }

    public function testRollbackSparesTheLockOfAnotherJob(): void
    {
        $this->serve(workers: 0);
        dispatch(new UniqueStep('job'));

        DB::beginTransaction();
        Bus::chain([(new UniqueStep('job'))->afterCommit()])->dispatch(); // takes no lock
        DB::rollBack();
        gc_collect_cycles();

        $this->assertTrue($this->isLocked());
    }

    public function testPushThatMayHaveStoredKeepsTheLock(): void
    {
        $this->serve(workers: 0);

        DB::transaction(function () {
            dispatch(new UniqueStep('job'))->afterCommit();
            $this->assertTrue($this->isLocked());
        });
        $this->assertTrue($this->isLocked());
        Queue::pop()->fire();

        Event::listen(JobQueued::class, fn () => throw new RuntimeException());
        foreach ([fn () => dispatch(new UniqueStep('job')), fn () => Queue::bulk([$this->locked()])] as $push) {
            $this->thrownBy($push);
            $this->assertTrue($this->isLocked());
            Queue::pop()->fire();
        }

        $unknown = fn () => throw new PogodException('the outcome is unknown', PogodException::FAILED);
        $this->thrownBy(fn () => (new DispatchLock(app(), $this->locked()))->handOver($unknown));
        $this->assertTrue($this->isLocked());
        $this->assertFalse(Carbon::withTestNow(now()->addSeconds(21), $this->isLocked(...)));
    }

    /** The driver "failover" gives the same object to its next connection, whose worker must free the lock. */
    public function testJobWhosePushThrowsKeepsItsOwner(): void
    {
        property_exists(UniqueStep::class, 'uniqueLockOwner') || $this->markTestSkipped('This Laravel notes no owner.');
        $this->serve(workers: 0);
        $job = new UniqueStep('job');
        Event::listen(JobQueued::class, fn () => throw new RuntimeException());

        $this->thrownBy(fn () => dispatch($job) && true);
        (new UniqueLock(cache()->store()))->release($job);

        $this->assertFalse($this->isLocked());
    }

    public function testOtherLocksMayLastUntilADate(): void
    {
        $this->serve(workers: 0);
        set_error_handler(static fn (int $level, string $message) => throw new RuntimeException($message));

        try {
            $this->assertTrue(cache()->store('file')->lock('report', now()->addMinute())->get());
        } finally {
            restore_error_handler();
        }
    }

    public function testRefusedBulkKeepsNoLock(): void
    {
        $this->serve(0, ["[queue]\n" => "[queue]\nmax_messages = 1\n"]);

        $this->thrownBy(fn () => Queue::bulk([new Step('first', delay: 600), $this->locked()], '', 'other'));
        $this->assertSame([0, false], [Queue::size('other'), $this->isLocked()]);

        $this->thrownBy(fn () => Queue::bulk([$this->locked(), new Step('second', delay: 600)]));
        $this->assertSame([0, false], [Queue::size(), $this->isLocked()]);
    }

    public function testRefusedJobSupersedesNoDebouncedOne(): void
    {
        class_exists(DebounceLock::class) || $this->markTestSkipped('This Laravel debounces no jobs.');
        $this->serve(workers: 0);

        dispatch(new DebouncedStep('first'))->delay(0);
        $this->thrownBy(fn () => dispatch(new DebouncedStep(str_repeat('x', 1 << 20))));
        Queue::pop()->fire();

        $this->assertSame(['succeed'], Ledger::of('first'));
    }

    public function testWithoutExtensionOrNode(): void
    {
        $this->serve(workers: 0);
        $this->project->write('push.php', '<?php require "vendor/autoload.php";
            (require "bootstrap/app.php")->make(Illuminate\Contracts\Console\Kernel::class)->bootstrap();
            try { dispatch(new App\UniqueStep("job")); } catch (Throwable $e) { echo $e->getMessage(); }');
        $nowhere = ['POGOD_SOCKET' => 'gone.sock', 'POGOD_URL' => ''];
        $said = $this->project->run(PlainPhp::command() . ' push.php', $nowhere);
        $this->assertStringContainsString('nothing was done', $said);
        $this->assertFalse($this->isLocked());

        // Each would be dropped without a word at the second time, if it had kept its lock.
        $this->server->kill();
        $this->thrownBy(fn () => Queue::size()); // the link is known to be lost
        Event::listen('ordered', UniqueListener::class);
        $pushes = [
            fn () => dispatch(new UniqueStep('job')),
            fn () => event(new UniqueShipped()),
            fn () => event('ordered'),
        ];
        foreach ([...$pushes, ...$pushes] as $push) {
            $this->assertSame(PogodException::UNAVAILABLE, $this->thrownBy($push)->getCode());
        }
    }

    public function testNodeThatIsShortOfSpace(): void
    {
        $this->serve(workers: 0);
        $this->project->replace('pogod.toml', "[queue]\n", "[node]\nmin_free_bytes = 1000000000000000\n[queue]\n");
        $this->server->run('pogod config reload');
        $this->project->await('pushes are refused', fn () => !json_decode(Workers::client()->push('other', '{}'))->ok);

        $this->assertSame(PogodException::FAILED, $this->thrownBy(fn () => dispatch(new UniqueStep('job')))->getCode());
        $this->assertFalse($this->isLocked());
    }

    private function locked(): UniqueStep
    {
        $this->assertTrue(app(UniqueLock::class)->acquire($job = new UniqueStep('job')));

        return $job;
    }

    private function isLocked(): bool
    {
        $isFree = app(UniqueLock::class)->acquire($job = new UniqueStep('probe'));
        if ($isFree) {
            app(UniqueLock::class)->release($job);
        }

        return !$isFree;
    }
}
