<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Hesitant;
use App\Ledger;
use App\Nothing;
use App\Step;
use Illuminate\Queue\CallQueuedClosure;
use Illuminate\Queue\Events\JobExceptionOccurred;
use Illuminate\Queue\Events\JobProcessed;
use Illuminate\Queue\Events\JobProcessing;
use Illuminate\Queue\Middleware\WithoutOverlapping;
use Illuminate\Queue\WorkerOptions;
use Illuminate\Support\Facades\Bus;
use Illuminate\Support\Facades\Queue;
use InvalidArgumentException;
use PHPUnit\Framework\Attributes\Group;
use Pogod\Laravel\Node;
use Pogod\Laravel\Postpone;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Laravel\Tests\Support\Workers;

#[Group(Workers::ANY)]
final class PostponeTest extends TestCase
{
    private const ONE_CHANCE = ['tries' => 1, 'maxExceptions' => 1];

    public function testJobKeepsItsIdAndItsOnlyTry(): void
    {
        $this->serve(workers: 2);
        $runs = ['postpone', 'postpone+throw', 'postpone+release', 'postpone+delete', 'postpone', 'succeed'];
        $job = new Hesitant('job', implode(' ', $runs), ...self::ONE_CHANCE);
        $id = Queue::push($job->through([new WithoutOverlapping()]));
        $this->awaitEmptyQueues();

        $this->assertSame(array_map(fn (string $run) => "$run#1", $runs), Ledger::of('job'));
        $this->assertSame([[$id], []], [array_column($this->jobs('completed'), 'id'), $this->jobs('failed')]);
        $this->assertSame([5, 0], [Node::status('default')[0]['postponed'], Node::status('default')[0]['released']]);
        $this->assertStringContainsString('job broke', $this->project->run('cat storage/logs/*'));
    }

    public function testMiddlewareEndsBeforeTheJobGoesBack(): void
    {
        $this->serve(workers: 0);
        Bus::pipeThrough([function (Step $job): void {
            Postpone::job($job, 3600);
            Ledger::add('reserved', (string) Queue::reservedSize());
        }]);
        Queue::push(new Step('job'));
        $this->work();

        $this->assertSame([['1'], [], 1], [Ledger::of('reserved'), Ledger::of('job'), Queue::delayedSize()]);
    }

    public function testBatchChainAndUniqueLockWait(): void
    {
        $this->serve(workers: 0);
        Queue::after(fn (JobProcessed $event) => Ledger::add('released', json_encode($event->job->isReleased())));
        $batch = Bus::batch([[new Hesitant('first', 'postpone succeed'), new Step('second')]])->dispatch();

        $this->work();
        $this->assertSame([2, 1], [$batch->fresh()->pendingJobs, Queue::size()]);
        $this->work(2);
        $this->assertSame([true, ['succeed']], [$batch->fresh()->finished(), Ledger::of('second')]);
        $this->assertSame(['true', 'false', 'false'], Ledger::of('released'));

        foreach ([1, 0, 1] as $size) {
            dispatch(new Hesitant('unique', 'postpone succeed postpone'));
            $this->work();
            $this->assertSame($size, Queue::size());
        }
    }

    public function testHoldsGroupOrQueue(): void
    {
        $this->serve(workers: 0);
        $job = fn (string $name, string $plan) => new Hesitant($name, $plan, messageGroup: $name[0]);
        Queue::bulk([$job('a1', 'group'), $job('a2', 'succeed'), $job('b1', 'later'), $job('b2', 'queue')]);

        $this->work(2);
        $this->assertSame('group_hold', array_column($this->jobs('ready'), 'waits_for', 'group')['a']);
        $this->assertEqualsWithDelta(time() + 3600, strtotime($this->jobs('delayed')[0]['due_at']), 600);
        $this->work();
        Queue::push(new Step('other'));

        $this->assertNull(Queue::pop());
        $this->assertSame([['a1', 'b1', 'b2'], 'hold'], [Ledger::of('order'), Node::status('default')[0]['waits_for']]);
    }

    public function testListenerAndClosurePostponeAndFailGoesFirst(): void
    {
        $this->serve(workers: 0);
        Queue::push(new Hesitant('failing', 'postpone+fail'));
        Queue::push(new Hesitant('deleted', 'delete+postpone'));
        Queue::push(static fn (CallQueuedClosure $job) => Postpone::job($job, 3600));
        $this->work(3);
        $this->assertSame([1, 1, 1], [count($this->jobs('failed')), Queue::delayedSize(), Queue::size()]);

        Queue::exceptionOccurred(fn (JobExceptionOccurred $event) => Postpone::job($event->job, 3600));
        Queue::push(new Step('thrower', 'throw', tries: 2));
        $this->work();

        Queue::before(fn (JobProcessing $event) => Postpone::job($event->job, 3600));
        Queue::push(new Step('job'));
        $this->work();
        $this->assertSame([[], [0, 0, 0]], [Ledger::of('job'), array_column($this->jobs('delayed'), 'attempts')]);
    }

    public function testOtherConnectionsRelease(): void
    {
        $this->serve(workers: 0);
        Queue::connection('sync')->push((new Hesitant('sync', 'group'))->chain([new Step('next')]));
        (new Hesitant('direct', 'queue'))->handle();
        $this->assertSame([['sync', 'direct'], [], 0], [Ledger::of('order'), Ledger::of('next'), Queue::size()]);

        $job = new Hesitant('job', 'later');
        if (method_exists($job, 'withFakeQueueInteractions')) {
            tap($job->withFakeQueueInteractions())->handle()->assertReleased();
            $this->assertEqualsWithDelta(3600, $job->job->releaseDelay, 600);
        }
        foreach ([fn () => $job->postpone(1, 'tenant'), fn () => Postpone::job(new Nothing())] as $mistake) {
            $this->assertInstanceOf(InvalidArgumentException::class, $this->thrownBy($mistake));
        }

        Queue::fake();
        dispatch(new Hesitant('faked', 'postpone'));
        Queue::assertPushed(Hesitant::class, fn (Hesitant $job) => $job->handle() === null);
    }

    public function testConnectionPausesForATime(): void
    {
        $this->serve(workers: 0);
        Queue::push(new Step('job'));

        $this->assertTrue(Queue::connection()->pauseFor(now()->addHour()));
        $this->assertNull(Queue::pop());
        Queue::connection()->pauseFor(0.05);
        $this->project->await('the pause has ended', fn () => Queue::pop());
    }

    private function work(int $jobs = 1): void
    {
        $worker = app('queue.worker')->setCache(cache()->store());
        for (; $jobs > 0; $jobs--) {
            $worker->runNextJob('pogod', 'default', new WorkerOptions(sleep: 0));
        }
    }
}
