<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\AskForReview;
use App\Customer;
use App\FulfilOrder;
use App\Journey;
use App\Ledger;
use App\SendReceipt;
use App\Step;
use App\Tracker;
use Illuminate\Queue\Jobs\RedisJob;
use Illuminate\Queue\RedisQueue;
use Illuminate\Support\Carbon;
use Illuminate\Support\Facades\Bus;
use Illuminate\Support\Facades\Event;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\AssertionFailedError;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Laravel\Steps;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\StepsTestCase;

/** Steps without a node, as in the tests of an application. */
final class StepsFakeTest extends StepsTestCase
{
    protected function setUp(): void
    {
        $this->project = Project::withPackage();
        $this->project->boot();
    }

    public function testStepsSimplyRun(): void
    {
        app()->instance('env', 'testing');
        $job = new FulfilOrder(7);
        $before = serialize($job);
        $job->handle();
        $job->handle();
        $this->assertSame($before, serialize($job));

        dispatch($job);
        FulfilOrder::dispatchSync(7);
        Bus::dispatchNow($job);
        $this->assertSame(['charged' => 5, 'receipt for ch_7' => 5], array_map(count(...), Ledger::all()));

        $twice = new Journey(static fn (Journey $job) => [$job->sleep('nap', 3600), $job->note('nap')]);
        $this->assertStringContainsString('used twice', $this->thrownBy(fn () => Queue::push($twice))->getMessage());
    }

    public function testOtherDriverIsRefusedBeforeAnyWork(): void
    {
        $job = new FulfilOrder(7);
        $job->setJob(new RedisJob(app(), new RedisQueue(app('redis')), '{}', '{}', 'redis', 'default'));

        $this->assertStringContainsString('[redis] cannot keep', $this->thrownBy($job->handle(...))->getMessage());
        $this->assertSame([], Ledger::all());
    }

    public function testFakeStopsAJobOfTheSyncDriver(): void
    {
        Carbon::setTestNow('2001-01-01');
        $steps = Steps::fake();
        FulfilOrder::dispatch(7)->chain([new Step('next')]);
        FulfilOrder::dispatch(7)->chain([new Step('next')]);
        FulfilOrder::dispatch(8);

        $order = $steps->of(new FulfilOrder(7));
        $this->assertSame(['delivered', 14 * 86400.0], [$order->awaits(), $order->seconds()]);
        $this->assertTrue((new FulfilOrder(7))->signal('delivered'));
        $this->assertFalse((new FulfilOrder(7))->signal('delivered'));
        $this->assertSame(['before-review', []], [$order->awaits(), Ledger::of('next')]);
        $this->assertTrue($order->skip()->isFinished());

        $steps->of(FulfilOrder::class, 8)->skip();
        $this->assertTrue($this->thrownBy(fn () => (new FulfilOrder(8))->signal('delivered'))->isTooLate);
        $this->assertSame([
            'charged' => ['order 7', 'order 8'],
            'receipt for ch_7' => ['succeed'],
            'receipt for ch_8' => ['succeed'],
            'review of 7' => ['succeed'],
            'next' => ['succeed'],
        ], Ledger::all());

        FulfilOrder::dispatch(7);
        $this->assertSame('delivered', $steps->of(FulfilOrder::class, 7)->awaits());
        $this->assertCount(3, Ledger::of('charged'));
    }

    #[TestWith([Queue::class, 'assertPushed'])]
    #[TestWith([Bus::class, 'assertDispatched'])]
    public function testFakeBesideLaravelsFakes(string $facade, string $assert): void
    {
        $facade::fake();
        $steps = Steps::fake();
        $steps->assertNothingSignalled();

        $order = $steps->run(new FulfilOrder(7));
        $facade::$assert(SendReceipt::class, 1);
        (new FulfilOrder(7))->signal('delivered', ['by' => 'Ada']);
        $facade::$assert(AskForReview::class, 0);
        $order->skip('before-review');
        $facade::$assert(AskForReview::class, 1);
        $facade::$assert(SendReceipt::class, 1);
        $this->assertSame(['charge' => 'ch_7', 'receipt' => null, 'review' => null], $order->results());

        Steps::signalJob('1-2', 'go');
        $steps->assertSignalled('1-2', 'go');
        $steps->assertSignalled(new FulfilOrder(7), 'delivered', fn (array $value) => $value['by'] === 'Ada');
        $wrong = fn () => $steps->assertSignalled(new FulfilOrder(8), 'delivered');
        $this->assertInstanceOf(AssertionFailedError::class, $this->thrownBy($wrong));
    }

    public function testFakeRunsAListener(): void
    {
        $steps = Steps::fake();
        Event::listen('joined', Tracker::class);
        event('joined', [Customer::withId(3)]);
        Steps::signalKey(Tracker::class, 3, 'answer', 'hello');
        $steps->run(new Tracker(), Customer::withId(4))->signal('answer', 'hi');

        $this->assertSame(['greeted 3', 'hello', 'greeted 4', 'hi'], Ledger::of('tracker'));
    }
}
