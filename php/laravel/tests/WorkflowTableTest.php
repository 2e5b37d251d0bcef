<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Relative;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\Attributes\Group;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Laravel\Tests\Support\Workers;
use Pogod\Tests\Children\Table;

#[Group(Workers::ANY)]
final class WorkflowTableTest extends TestCase
{
    public function testTable(): void
    {
        $this->serve(workers: 2);
        $table = new Table($this->project, fn (string $name): string => Queue::push(new Relative($name)));

        $table->judge($this->server);
    }
}
