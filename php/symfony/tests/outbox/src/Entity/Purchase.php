<?php

declare(strict_types=1);

namespace App\Entity;

use Doctrine\Common\Collections\ArrayCollection;
use Doctrine\Common\Collections\Collection;
use Doctrine\ORM\Mapping as ORM;

#[ORM\Entity]
class Purchase
{
    #[ORM\Column]
    public string $state = 'new';

    #[ORM\Column(nullable: true, updatable: false)]
    public ?string $origin = null;

    #[ORM\ManyToOne(inversedBy: 'parts'), ORM\JoinColumn(referencedColumnName: 'name')]
    public ?Purchase $whole = null;

    #[ORM\OneToMany(targetEntity: self::class, mappedBy: 'whole', cascade: ['persist'], orphanRemoval: true)]
    public Collection $parts;

    public function __construct(#[ORM\Id, ORM\Column(length: 255)] public string $name)
    {
        $this->parts = new ArrayCollection();
    }
}
