<?php

declare(strict_types=1);

namespace App;

use Illuminate\Database\Eloquent\Model;

/** A model that needs no table. */
final class Customer extends Model
{
    public $incrementing = false;

    public static function withId(int|string|null $id): self
    {
        return (new self())->forceFill(['id' => $id]);
    }

    /** A payload cannot hold a binary key. */
    public function getQueueableId(): string
    {
        return bin2hex((string) $this->getKey());
    }
}
