<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests;

use PHPUnit\Framework\Attributes\DataProviderExternal;
use Pogod\Symfony\Tests\Support\Databases;
use Pogod\Symfony\Tests\Support\Project;
use Pogod\Symfony\Tests\Support\TestCase;
use Pogod\Tests\Transactions\Table;

final class TransactionsTest extends TestCase
{
    #[DataProviderExternal(Table::class, 'settings')]
    public function testTable(string $kind, bool $hasOutbox, bool $isStock): void
    {
        $this->project = $hasOutbox ? Project::installed('outbox') : Project::installed('outbox', 'no-outbox');
        $table = new Table($this->project, $kind);
        $parameters = json_encode(Databases::parametersOf($table->server, $table->database));
        $this->project->write('.env', $this->project->read('.env') . "DATABASE_DEFAULT='$parameters'\n");
        if ($hasOutbox) {
            $this->project->run('pogod php bin/console pogod:outbox --setup');
        }

        $this->serve($isStock ? 0 : 1);
        $names = var_export(Table::jobs(), true);
        $this->project->evaluate('(new Pogod\Client())->together(fn () => '
            . "array_map(fn (\$name) => \$bus->dispatch(new App\\Crossing(\$name)), $names));");
        if ($isStock) {
            $this->project->start('pogod php bin/console messenger:consume async --sleep=0.05');
        }

        $table->judge(followsCommits: $hasOutbox, log: 'var/log/processes.log');
    }

    public function testSuccessorsAndTheStepsOfAFailure(): void
    {
        $this->project = Project::installed('outbox');
        $this->project->run('pogod php bin/console pogod:outbox --setup');
        $this->serve(0);

        $this->project->evaluate('$key = new Pogod\Symfony\Stamp\UniqueKeyStamp("plan");
            $bus->dispatch(new App\Renewal(1), [$key]);');
        $said = $this->console('messenger:consume async --limit=3 --time-limit=60 -v');

        $this->assertSame(
            ['charged 1', 'charged 2', 'mailed', 'refunded ch_1', 'finished {"charge":"ch_1"}', 'charged 3'],
            $this->project->ledger(),
        );
        $this->assertSame(1, substr_count($said, 'dropped App\Renewal to "default" as a duplicate'));
    }

    public function testTheFakeRefusesOnlyATransactionOfTheHandler(): void
    {
        $this->project = Project::installed('outbox');

        $outcomes = $this->project->evaluate('$db = $container->get("shop")->db;
            $steps = $container->get(Pogod\Symfony\Steps::class);
            $db->beginTransaction();
            $isFinished = $steps->fake(fn () => $steps->step("outside", fn () => 1))->isFinished();
            try {
                $steps->fake(fn () => $db->transactional(fn () => $steps->sleep("inside", 1)));
            } catch (LogicException $e) {
                return [$isFinished, $e->getMessage()];
            }');

        $this->assertTrue($outcomes[0]);
        $this->assertStringStartsWith('sleep "inside" is within a transaction on [default]', $outcomes[1]);
    }
}
