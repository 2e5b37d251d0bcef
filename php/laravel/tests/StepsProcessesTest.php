<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\FulfilOrder;
use App\Journey;
use App\Ledger;
use App\Step;
use App\UniqueStep;
use Illuminate\Queue\Events\JobTimedOut;
use Illuminate\Queue\Middleware\WithoutOverlapping;
use Illuminate\Support\Facades\Cache;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\Attributes\Group;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\StepsTestCase;
use Pogod\Laravel\Tests\Support\Workers;
use Pogod\Tests\Server;
use Pogod\Tests\Support\PlainPhp;

/** Steps in processes that end. */
#[Group(Workers::ANY)]
final class StepsProcessesTest extends StepsTestCase
{
    /** The first receipt stops its worker in the middle of the step, when it has been dispatched. */
    private const ROUTES = <<<'PHP'
        Route::get('/order', fn () => tap('queued', fn () => App\FulfilOrder::dispatch(7)));
        Route::get('/delivered', fn () => json_encode((new App\FulfilOrder(7))->signal('delivered')));

        Event::listen(function (Illuminate\Queue\Events\JobQueued $event): void {
            if ($event->job instanceof App\SendReceipt && App\Journey::isFirst('receipts dispatched')) {
                while (true) {
                    sleep(1);
                }
            }
        });
        PHP;

    #[Group(Workers::ON_NODE)]
    public function testExampleGoesOnAfterAKillAReloadAndARestore(): void
    {
        $this->project = Project::installed();
        $this->project->replace('pogod.toml', 'processes = 4', 'processes = 1');
        $this->project->replace('routes/web.php', 'use ', 'use Illuminate\Support\Facades\Event; use ');
        $this->project->write('routes/web.php', $this->project->read('routes/web.php') . self::ROUTES);
        $this->assertStringContainsString('work_ahead = "auto"', $this->project->read('pogod.toml'));
        $this->server = Workers::serve($this->project);
        $this->project->boot();
        $get = fn (string $path) => file_get_contents("http://{$this->server->env['POGOD_WEB_LISTEN']}/$path");

        $get('order');
        $this->project->await('the receipt is dispatched', fn () => Ledger::of('receipts dispatched'));
        $this->server->kill();
        $this->server->start()->connect();
        $id = $this->awaitStop('delivered')['id'];
        $this->project->await('the receipt is sent', fn () => $this->jobs('completed'));

        $this->server->run('pogod php reload');
        $this->assertSame(['true', 'false'], [$get('delivered'), $get('delivered')]);
        $due = strtotime($this->awaitStop('before-review')['due_at']);
        $this->assertEqualsWithDelta(time() + 3 * 86400, $due, 600);

        $this->server->run('pogod backup shop.backup');
        $this->server->kill();
        $this->server = new Server($this->project, 'restored');
        $this->server->run('pogod restore --paused=false shop.backup');
        $this->server->start()->connect();
        $this->server->run("pogod queue run default $id");
        $this->awaitEmptyQueues();

        $this->assertSame([
            'charged' => ['order 7'],
            'receipts dispatched' => ['called', 'called'],
            'receipt for ch_7' => ['succeed'],
            'review of 7' => ['succeed'],
        ], Ledger::all());
        $this->assertSame([], $this->jobs('failed'));
    }

    #[TestWith(['file'])]
    #[TestWith(['pogod'])]
    public function testUniqueChildOfAStepThatWasCutOffIsNotLost(string $store): void
    {
        $this->project = Project::installed();
        $this->project->replace('pogod.toml', 'processes = 4', 'processes = 1');
        $this->project->replace('config/cache.php', "'default' => 'file'", "'default' => '$store'");
        $this->server = Workers::serve($this->project);
        $this->project->boot();

        $handler = static fn (Journey $job) => $job->step('children', static function () use ($job): void {
            dispatch(new UniqueStep('child', uniqueId: $job->tries))->onQueue("children-$job->tries");
            if (Journey::isFirst("crash $job->tries")) {
                posix_kill(getmypid(), 9);
            }
        });
        dispatch(new Journey($handler, tries: 2));
        dispatch(new Journey($handler, tries: 1));
        $this->project->await('one has failed', fn () => Queue::size('mourners'));
        $this->project->await('one is done', fn () => Queue::size('children-2') && !Queue::size());

        // The lock stays with a child that was pushed, and with no other.
        $this->assertSame(0, Queue::size('children-1'));
        dispatch(new UniqueStep('child', uniqueId: 1))->onQueue('children-1');
        dispatch(new UniqueStep('child', uniqueId: 2))->onQueue('children-2');
        $this->assertSame([1, 1], [Queue::size('children-1'), Queue::size('children-2')]);

        if ($store === 'pogod') {
            dispatch(new Journey(static fn (Journey $job) => $job->step('lock', static function (): void {
                Ledger::add('locked', json_encode(Cache::lock('laravel_unique_job:before the push')->get()));
                if (Journey::isFirst()) {
                    posix_kill(getmypid(), 9);
                }
            }), tries: 2));
            $this->project->await('it has run again', fn () => count(Ledger::of('locked')) === 2);
            $this->assertSame(['true', 'true'], Ledger::of('locked'));
        }
    }

    #[TestWith([1])]
    #[TestWith([0])]
    public function testTimeOutInAStepPushesOnlyWhatItsListenersDispatch(int $workers): void
    {
        $this->serve($workers);
        dispatch(new Journey(static function (): void {
            app('events')->listen(JobTimedOut::class, static fn () => Queue::pushOn('mourners', new Step('late')));
        }));
        dispatch(new Journey(static fn (Journey $job) => $job->step('hang', static function (): void {
            dispatch(new Step('child'))->onQueue('children');
            while (true) {
                usleep(20_000);
            }
        }), tries: 1, timeout: 2));
        if ($workers === 0) {
            $this->project->start(Workers::php() . ' artisan queue:work', $this->server->env);
        }

        $this->project->await('failed() and the listener have pushed', fn () => Queue::size('mourners') === 2);
        $this->assertSame(['TimeoutExceededException'], Ledger::of('failed'));
        $this->assertSame([0, 1], [Queue::size('children'), count($this->jobs('failed'))]);
    }

    public function testManyJobsWithOneTryAreWokenWhileWorkersWorkAhead(): void
    {
        $this->serve(workers: 2);
        $handler = static function (Journey $job): void {
            $job->note("before $job->key");
            $job->sleep('nap', 0);
            $job->note('after ' . $job->waitFor('go'));
        };
        $job = fn (int $key) => (new Journey($handler, key: $key, tries: 1))->through([new WithoutOverlapping($key)]);
        $keys = range(1, 60);

        Workers::client()->pause('default');
        Queue::bulk(array_map($job, $keys));
        Workers::client()->resume('default');
        array_map(fn (int $key) => $job($key)->signal('go', $key), $keys);
        $this->awaitEmptyQueues();

        $expected = array_merge(...array_map(fn (int $key) => ["before $key", "after $key"], $keys));
        $this->assertEqualsCanonicalizing($expected, Ledger::of('steps'));
        $this->assertSame([[], ''], [$this->jobs('failed'), $this->log()]);
    }

    public function testPhpWithoutTheExtensionSignalsAndRetriesFromTheStart(): void
    {
        $this->serve(workers: 0);
        $id = Queue::push(new Journey(static fn (Journey $job) => [$job->note('one'), $job->fail()]));
        $this->work();
        $this->project->write('code.php', '<?php require __DIR__ . "/vendor/autoload.php";
            (require __DIR__ . "/bootstrap/app.php")->make(Illuminate\Contracts\Console\Kernel::class)->bootstrap();
            Illuminate\Support\Facades\Artisan::call("queue:retry all --from-start");
            dispatch(new App\FulfilOrder(7));
            $send = fn (int $order) => (new App\FulfilOrder($order))->signal("delivered", ["by" => "Ada"]);
            $refusal = rescue(fn () => $send(8), fn (Throwable $e) => $e::class, report: false);
            echo json_encode([$send(7), $send(7), $refusal, Pogod\Laravel\Steps::signalJob($argv[1], "go")]);');

        $said = json_decode($this->server->run(PlainPhp::command() . " code.php $id"));
        $this->assertSame([true, false, 'Pogod\Laravel\SignalRefused', true], $said);
        $this->work(2);
        $this->assertSame([['one', 'one'], FulfilOrder::class], [
            Ledger::of('steps'),
            $this->awaitStop('before-review')['name'],
        ]);
    }
}
