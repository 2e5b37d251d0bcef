<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Journey;
use App\Ledger;
use App\Order;
use App\PrintOrder;
use Illuminate\Support\Facades\Bus;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\Attributes\Group;
use Pogod\Laravel\Tests\Support\StepsTestCase;
use Pogod\Laravel\Tests\Support\Workers;
use Pogod\Tests\Guide;

/** Runs what the manual shows of steps in Laravel. */
#[Group(Workers::ANY)]
final class StepsRecipesTest extends StepsTestCase
{
    private const OTHERS = [
        'Order' => '{
            public $id = 7;
            function __get($photos) { return collect([["id" => 11, "path" => "sea"], ["id" => 12, "path" => "hill"]]); }
        }',
        'Payments' => '{ static function charge($order) { return "ch_$order->id"; } }',
        'Lab' => '{
            static function print($photo) { return "$photo.pdf"; }
            static function ship($order, $prints) { Ledger::add("shipped", json_encode($prints)); }
        }',
    ];

    public function testFinishedStepsAreUndoneAfterTheLastCrash(): void
    {
        $this->serve(workers: 1);
        $trip = new Journey(static function (Journey $job): void {
            foreach (['flight', 'hotel', 'car'] as $part) {
                $job->step($part, static function () use ($part): mixed {
                    Ledger::add('trip', "book $part");

                    return $part === 'car' ? posix_kill(getmypid(), 9) : "$part-7";
                });
            }
        }, tries: 3);
        Queue::push($trip->whenFailed(static function (Journey $job): void {
            $cancel = static fn (string $id) => new Journey(
                static fn () => Ledger::add('trip', "cancel $id"),
            );
            Bus::chain(array_map($cancel, array_values(array_reverse($job->finishedSteps()))))->dispatch();
        }));

        $this->project->await('all is undone', fn (): bool => in_array('cancel flight-7', Ledger::of('trip')));

        $this->assertSame(
            ['book flight', 'book hotel', 'book car', 'book car', 'book car', 'cancel hotel-7', 'cancel flight-7'],
            Ledger::of('trip'),
        );
    }

    public function testTheOrderOfTheGuide(): void
    {
        $this->serve(workers: 1);
        (new Guide($this->project, 'php'))->follow('laravel-steps.md');
        foreach (self::OTHERS as $class => $code) {
            $this->project->write("app/$class.php", "<?php namespace App; class $class $code");
        }
        require "{$this->project->dir}/app/Order.php";
        require "{$this->project->dir}/app/PrintOrder.php";

        dispatch(new PrintOrder(new Order()));
        $this->awaitStop('delivered');
        (new PrintOrder(new Order()))->signal('delivered');
        $this->awaitStop('before-review');

        $this->assertSame(['{"11":"sea.pdf","12":"hill.pdf"}'], Ledger::of('shipped'));
    }
}
