<?php

declare(strict_types=1);

namespace Pogod\Children;

use LogicException;
use Pogod\Child;
use Pogod\Scopes\StepScope;

/** @internal */
final class PlainDispatcher implements Dispatcher
{
    public function refusalOf(mixed $child): ?string
    {
        return $child instanceof Child ? null : 'must be a ' . Child::class . ', and is ' . get_debug_type($child);
    }

    public function push(mixed $child, StepScope $step): void
    {
        $step->holdEach([get_object_vars($child)]);
    }

    public function run(mixed $child): never
    {
        throw new LogicException('the fake does not know the handler of children: give it to runChildrenWith()');
    }

    public function open(mixed $kept): mixed
    {
        return $kept;
    }
}
