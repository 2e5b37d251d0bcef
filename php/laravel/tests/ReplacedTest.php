<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Journey;
use App\Ledger;
use App\Step;
use App\Traveller;
use App\UniqueStep;
use Illuminate\Queue\QueueManager;
use Illuminate\Support\Facades\Artisan;
use Illuminate\Support\Facades\Bus;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\Attributes\Group;
use Pogod\Laravel\Move\RedisQueues;
use Pogod\Laravel\Node;
use Pogod\Laravel\Queue\PogodQueue;
use Pogod\Laravel\Settings\Replaced;
use Pogod\Laravel\Tests\Support\Databases;
use Pogod\Laravel\Tests\Support\MoveTestCase;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\Workers;
use Pogod\Move\QueuePause;
use Pogod\Move\Token;

/** POGOD_REPLACES, and the way back. */
final class ReplacedTest extends MoveTestCase
{
    #[Group(Workers::ANY)]
    public function testAllThatNamesTheConnectionReachesTheWorkers(): void
    {
        $this->project = Project::installed()->onlyForJobs();
        $this->startRedis();
        $this->bootWith('QUEUE_CONNECTION=redis');
        dispatch(new Traveller('failed before'));
        $failed = tap(Queue::pop())->delete();
        app('queue.failer')->log('redis', 'default', $failed->getReservedJob(), 'broke');
        Bus::chain([new Traveller('head'), new Traveller('tail')])->onConnection('redis')->dispatch();
        $batch = Bus::batch([[new Traveller('first'), new Traveller('second')]])->onConnection('redis')->dispatch();
        dispatch(new UniqueStep('unique'));

        $this->bootWith('POGOD_REPLACES=redis');
        $this->serve(1, project: $this->project);
        dispatch(new UniqueStep('twin'));
        dispatch(new Journey(static fn (Journey $job) => $job->note($job->job->getConnectionName())));
        $this->assertSame(0, ...$this->moveHere('redis pogod'));
        Artisan::call('queue:retry all');
        $this->awaitEmptyQueues();
        dispatch(new UniqueStep('unique'));
        $this->awaitEmptyQueues();

        $travellers = array_fill_keys(['failed before', 'head', 'tail', 'first', 'second'], ['PogodJob']);
        $this->assertEquals($travellers + ['unique' => ['succeed', 'succeed'], 'steps' => ['redis']], Ledger::all());
        $this->assertSame([true, []], [$batch->fresh()->finished(), app('queue.failer')->all()]);
        $this->assertSame([0, 0], [Queue::connection('redis-old')->size(), Queue::readyNow('default')]);
        if (method_exists(QueueManager::class, 'pause')) {
            Artisan::call('queue:pause redis:default');
            $this->assertTrue(Node::status('default')[0]['paused']);
        }
    }

    public function testAMoveMeansTheSameWithTheVariableAndWithout(): void
    {
        $this->serveBeside('redis');
        $this->bootWith('QUEUE_CONNECTION=old');
        dispatch(new Step('fails'));
        dispatch(new Step('waits'));
        (new RedisQueues('old'))->park('default', Token::create('default', 9999), 1);

        $this->bootWith('POGOD_REPLACES=old');
        $this->assertSame([0, 2], [$this->moveHere('old pogod')[0], Queue::size()]);
        Queue::pop()->fail();
        $this->assertStringContainsString('[old] still leads to pogod. Remove it', $this->moveHere('pogod old')[1]);
        $this->assertSame([0, ['old']], [Queue::size(), array_column(app('queue.failer')->all(), 'connection')]);
        $this->assertSame([0, 1], [$this->moveHere('old-old old')[0], Queue::size()]);
        $this->assertSame(2, $this->moveHere('old old')[0]);
        (new QueuePause(Node::gateway(), 'default'))->begin('default in ' . (new RedisQueues('old-old'))->place());

        $this->bootWith('POGOD_REPLACES=');
        [$status, $said] = $this->moveHere('pogod old');
        Artisan::call('queue:retry all');
        $this->assertSame([0, 2, false], [$status, Queue::size(), Node::status('default')[0]['paused']]);
        $this->assertStringNotContainsString('still leads', $said);
    }

    public function testAnOutboxKeepsTheTransactionsOfATable(): void
    {
        $this->serveBeside('sqlite');
        $this->bootWith("QUEUE_CONNECTION=old\nPOGOD_REPLACES=old\nPOGOD_OUTBOX=sqlite\nPOGOD_OUTBOX_FALLBACK=true");
        $order = function (): int {
            DB::beginTransaction();
            dispatch(new Step('undone'));
            DB::rollBack();
            DB::transaction(fn () => Queue::push(new Step('kept')));

            return Queue::totalSize();
        };

        $this->assertSame(1, $order());
        Databases::migrate('sqlite');
        $this->assertSame(2, $order());
        $this->assertSame([0, 2], [$this->moveHere('pogod old')[0], DB::connection('old')->table('jobs')->count()]);
    }

    public function testSettingsOutlastTheCacheAndOtherProviders(): void
    {
        $this->project = Project::installed();
        $late = ['driver' => 'database', 'table' => 'jobs', 'queue' => 'slow', 'after_commit' => true];
        $this->bootWith('POGOD_REPLACES=redis,redis-old,late,sync,unknown');
        $before = config('queue.connections');
        $this->project->run('pogod php artisan config:cache');
        $this->bootWith('POGOD_REPLACES=');
        $this->assertSame($before, config('queue.connections'));
        $drivers = ['sync' => 'sync', 'redis' => 'pogod', 'redis-old' => 'redis', 'unknown' => null];
        foreach ($drivers as $name => $driver) {
            $this->assertSame($driver, config("queue.connections.$name.driver"), $name);
        }

        // A provider defines and uses a connection. With a cached configuration, it finds that replaced already.
        foreach ([1, 2] as $boot) {
            config(['queue.connections.late' => $late]);
            Queue::connection('late');
            Replaced::apply();

            $this->assertInstanceOf(PogodQueue::class, Queue::connection('late'), "boot $boot");
            $kept = array_intersect_key(config('queue.connections.late'), $late);
            $this->assertSame(['driver' => 'pogod'] + $late, $kept);
        }
    }

    public function testTheNodeWorksWhileItsNameHasAnotherDriver(): void
    {
        $this->project = Project::installed()->onlyForJobs();
        $this->startRedis();
        $this->configure('queue', 'connections.pogod', ['driver' => 'redis', 'queue' => 'default']);
        $this->bootWith('QUEUE_CONNECTION=redis');
        $node = Queue::connection('pogod-old');
        $this->serve(1, project: $this->project);

        $node->push((new Traveller('head'))->chain([new Traveller('tail')])->allOnConnection('pogod'));
        $node->later(1000, new Traveller('delayed'));
        $this->project->await('the chain goes on in Redis', fn () => Queue::size());
        [$status, $said] = $this->moveHere('pogod redis');
        $this->assertSame([0, 2, 0], [$status, Queue::size(), $node->size()]);
        $this->assertStringEndsWith("No job of these queues is left in pogod.\n", $said);
        $this->assertSame('', $this->project->read('storage/logs/laravel.log'));

        $this->bootWith('POGOD_REPLACES=redis');
        $this->assertSame(['pogod-old', 'redis-old'], Replaced::endsOfMove('pogod', 'redis'));
    }

    /** The last line for a variable counts. */
    private function bootWith(string $variables): void
    {
        $this->project->write('.env', $this->project->read('.env') . "\n$variables\n");
        $this->project->boot();
    }
}
