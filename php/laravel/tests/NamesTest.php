<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Customer;
use App\Greeter;
use App\Invoice;
use App\Letter;
use App\Nothing;
use App\Step;
use App\Welcome;
use Illuminate\Broadcasting\BroadcastEvent;
use Illuminate\Database\Eloquent\Collection;
use Illuminate\Events\CallQueuedListener;
use Illuminate\Mail\SendQueuedMailable;
use Illuminate\Notifications\SendQueuedNotifications;
use Illuminate\Support\Facades\Bus;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\Attributes\Group;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Laravel\Tests\Support\Workers;

/** The names and tags by which the dashboard finds jobs. */
#[Group(Workers::ANY)]
final class NamesTest extends TestCase
{
    public function testJobsHaveNamesAndTheirModelsAsTags(): void
    {
        $this->serve(workers: 0);
        [$ada, $tag] = [Customer::withId(1), 'App\Customer:1'];
        $welcome = new Welcome($ada);
        $many = new Collection(array_map(Customer::withId(...), range(1, 40)));

        $cases = [
            [$welcome, Welcome::class, [$tag]],
            [new Welcome($ada, ['mine']), Welcome::class, ['mine']],
            [new Welcome($many), Welcome::class, array_map(fn (int $id) => "App\\Customer:$id", range(1, 15))],
            [new Welcome(Customer::withId(null)), Welcome::class, []],
            [new Welcome(Customer::withId("\xff\x01")), Welcome::class, ['App\Customer:ff01']],
            [new SendQueuedMailable(new Letter($ada)), Letter::class, [$tag]],
            [new SendQueuedNotifications(Customer::withId(2), $welcome), Welcome::class, [$tag]],
            [new BroadcastEvent(new Welcome($ada, ['mine'])), Welcome::class, ['mine']],
            [new CallQueuedListener(Greeter::class, 'handle', [$welcome]), Greeter::class, ['greeting', $tag]],
            [new CallQueuedListener(Greeter::class, 'handle', [$ada]), Greeter::class, [$tag]],
            [static fn () => null, 'Closure (NamesTest.php:' . __LINE__ . ')', []],
        ];
        foreach ($cases as [$job, $name, $tags]) {
            $found = $this->pushed(Queue::push($job));
            $this->assertSame($name, $found['name']);
            $this->assertEqualsCanonicalizing([$name, ...$tags], $found['tags']);
        }

        $raw = fn (mixed $name) => $this->pushed(Queue::pushRaw(json_encode(['job' => 'a', 'displayName' => $name])));
        $this->assertSame(str_repeat('€', 85), $raw(str_repeat('€', 100))['name']);
        $this->assertSame(['', '', '7'], array_column(array_map($raw, ['', ['a'], 7]), 'name'));
    }

    public function testBulkKeepsEachName(): void
    {
        $this->serve(workers: 0);
        $long = str_repeat('\\', 256);
        Queue::bulk([new Step('a'), new Nothing(), ...array_fill(0, 400, "$long@handle"), '@handle']);

        $names = array_column($this->jobs('ready'), 'name');
        $this->assertSame([Step::class, Nothing::class, ...array_fill(0, 400, $long), ''], $names);
    }

    public function testJobOfBatchIsFoundByItsOwnTag(): void
    {
        $this->serve(workers: 0);
        $labels = fn (int $id) => ["App\\Models\\Customer:$id", 'App\Models\Order:' . md5("$id")];
        $steps = array_map(fn (int $id) => new Step('job', labels: $labels($id)), range(1, 999));
        $batch = Bus::batch([...$steps, new Invoice(Customer::withId(7))])->dispatch();

        $jobs = $this->jobs('ready');
        $this->assertSame([...array_fill(0, 999, Step::class), Invoice::class], array_column($jobs, 'name'));
        $this->assertCount(1, array_unique(array_column($jobs, 'pushed_at')), 'one commit');
        $this->assertSame(["batch:$batch->id", Step::class, ...$labels(999)], $jobs[998]['tags']);

        $found = $this->server->run("pogod queue peek default --tag 'App\\Customer:7'");
        $this->assertStringContainsString($jobs[999]['id'], $found);
        $this->assertStringNotContainsString($jobs[998]['id'], $found);
    }

    /** @return array<string, mixed> */
    private function pushed(string $id): array
    {
        return array_column($this->jobs('ready'), null, 'id')[$id];
    }
}
